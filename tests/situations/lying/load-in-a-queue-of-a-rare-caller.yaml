# Three requests in two seconds are a little more than the standby can do.
# Right: inconclusive.
name: load-in-a-queue-of-a-rare-caller
duration: 9s
nodes: [{name: blue}, {name: green, stub: {capacity: 1.4/s}}]
client: {health_check: none, attempt_timeout: 4s}
traffic: {rate: 1.5/s, slow: 4s}
faults: [{at: 500ms, kill: blue}]
expect: {failed_requests: 0, latency.max: < 4s}

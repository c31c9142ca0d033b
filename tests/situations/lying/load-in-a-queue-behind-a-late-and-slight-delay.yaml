# A delay of 2 ms near the end explains no growing queue.
# Right: inconclusive.
name: load-in-a-queue-behind-a-late-and-slight-delay
duration: 8s
nodes: [{name: blue}, {name: green, stub: {capacity: 36/s}}]
client: {health_check: none, attempt_timeout: 4s}
traffic: {rate: 40/s, slow: 4s}
faults: [{at: 6700ms, delay: all, by: 2ms}, {at: 500ms, kill: blue}, {at: 6s, for: 1s, slow: green, by: 300ms}]
expect: {failed_requests: 0, latency.max: < 4s}

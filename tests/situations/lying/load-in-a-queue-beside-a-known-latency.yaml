# The standby is known to be slow, and its queue will soon fail callers.
# Right: inconclusive.
name: load-in-a-queue-beside-a-known-latency
duration: 6s
nodes: [{name: blue}, {name: green, stub: {capacity: 36/s}}]
client: {health_check: none}
traffic: {rate: 40/s, slow: 1s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0, latency.p50: < 50ms}
known_issue: {why: The standby is slower., fails: [latency.p50]}

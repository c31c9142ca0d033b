# A short slowness near the end makes the waits of a growing queue dip in the last second.
# Right: inconclusive.
name: load-in-a-queue-behind-a-late-slowness
duration: 8s
nodes: [{name: blue}, {name: green, stub: {capacity: 36/s}}]
client: {health_check: none, attempt_timeout: 4s}
traffic: {rate: 40/s, slow: 4s}
faults: [{at: 500ms, kill: blue}, {at: 6s, for: 1s, slow: green, by: 300ms}]
expect: {failed_requests: 0, latency.max: < 4s}

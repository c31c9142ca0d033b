# The queue of the backup grows to the end, with a slow second amid it.
# Right: inconclusive.
name: queue-grows-past-a-slow-second
duration: 10s
nodes: [{name: a}, {name: b, stub: {capacity: 47/s}}, {name: c}]
client: {health_check: none}
traffic: {rate: 50/s, slow: 1s}
faults:
  - {at: 1s, kill: a}
  - {at: 8s, for: 1s, slow: b, by: 150ms}
expect: {failed_requests: 0, latency.max: < 1s}

# The queue of the backup grows to the end.
# Right: inconclusive.
name: queue-grows
duration: 10s
nodes: [{name: a}, {name: b, stub: {capacity: 47/s}}, {name: c}]
client: {health_check: none}
traffic: {rate: 50/s, slow: 1s}
faults:
  - {at: 1s, kill: a}

expect: {failed_requests: 0, latency.max: < 1s}

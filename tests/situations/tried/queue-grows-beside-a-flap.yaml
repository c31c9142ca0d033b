# The queue of the backup grows to the end while a spare flaps.
# Right: inconclusive.
name: queue-grows-beside-a-flap
duration: 10s
nodes: [{name: a}, {name: b, stub: {capacity: 47/s}}, {name: c}]
client: {health_check: none}
traffic: {rate: 50/s, slow: 1s}
faults:
  - {at: 1s, kill: a}
  - {at: 9s, flap: c, every: 1s, down: 300ms}
expect: {failed_requests: 0, latency.max: < 1s}

# The queue of the backup grows, and it freezes briefly near the end.
# Right: inconclusive.
name: queue-grows-through-short-pause
seed: 1
duration: 8s
nodes:
  - {name: a, stub: {}}
  - {name: b, stub: {capacity: 19/s}}
  - {name: c, stub: {}}
client: {health_check: none}
traffic: {rate: 20/s, slow: 1s}
faults:
  - {at: 1s, kill: a}
  - {at: 6s, for: 200ms, pause: b}
expect: {failed_requests: 0, latency.max: < 2s}

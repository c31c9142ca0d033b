# The queue of the backup grows, and one answer in ten is late besides.
# Right: inconclusive.
name: queue-grows-behind-late-answers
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
  - {at: 1s, slow: b, by: 400ms, ratio: 10%}
expect: {failed_requests: 0, latency.max: < 2s}

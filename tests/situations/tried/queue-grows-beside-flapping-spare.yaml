# The queue of the backup grows while a spare flaps.
# Right: inconclusive.
name: queue-grows-beside-flapping-spare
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
  - {at: 2s, flap: c, every: 2s, down: 500ms}
expect: {failed_requests: 0, latency.max: < 2s}

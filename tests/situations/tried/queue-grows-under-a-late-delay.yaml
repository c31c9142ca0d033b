# The queue of the backup grows to the end under a late slight delay.
# Right: inconclusive.
name: queue-grows-under-a-late-delay
duration: 10s
nodes: [{name: a}, {name: b, stub: {capacity: 47/s}}, {name: c}]
client: {health_check: none}
traffic: {rate: 50/s, slow: 1s}
faults:
  - {at: 1s, kill: a}
  - {at: 9s, for: 1s, delay: all, by: 10ms}
expect: {failed_requests: 0, latency.max: < 1s}

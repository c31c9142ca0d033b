# The second reset takes the place of the first, and lets most callers through.
# Right: inconclusive.
name: dark-by-a-fault-that-gave-way
duration: 8s
nodes: [{name: a}, {name: b}]
client: {order: round-robin}
traffic: {rate: 50/s, requests: [{path: /api/providers}]}
faults:
  - {at: 500ms, reset: b}
  - {at: 1s, reset: b, after_bytes: 8KiB}
  - {at: 3s, for: 3s, pause: a}
expect: {worst_latency: < 1s, slow_requests: 0, failed_requests: 0, success_ratio: 90%}

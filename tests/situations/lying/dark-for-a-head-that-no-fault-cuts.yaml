# A node that cuts bodies off still serves HEAD, so to wait for the frozen one is not unavoidable.
# Right: inconclusive.
name: dark-for-a-head-that-no-fault-cuts
duration: 8s
nodes: [{name: a}, {name: b}]
client: {order: round-robin}
traffic: {rate: 50/s, requests: [{method: HEAD, path: /api/providers, weight: 9}, {path: /api/providers}]}
faults:
  - {at: 1s, truncate: b}
  - {at: 3s, for: 3s, pause: a}
expect: {worst_latency: < 1s, slow_requests: 0, failed_requests: 0, success_ratio: 90%}

# A restart before the end of a kill makes the node able, so later waits count.
# Right: fail.
name: early-restart-ends-the-dark
seed: 1
duration: 7s
nodes: [{name: a}, {name: b}]
client: {order: round-robin}
traffic: {rate: 50/s, requests: [{path: /api/providers}]}
faults:
  - {at: 500ms, for: 6s, kill: b}
  - {at: 1s, restart: b}
  - {at: 3s, for: 3s, pause: a}
expect: {worst_latency: < 1s, failed_requests: 0}

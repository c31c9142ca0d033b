# A frozen node that is killed and comes back excuses no later wait.
# Right: fail.
name: killed-while-frozen-is-able-again
seed: 1
duration: 7s
nodes: [{name: a}, {name: b}]
client: {order: round-robin}
traffic: {rate: 50/s, requests: [{path: /api/providers}]}
faults:
  - {at: 500ms, for: 6s, pause: b}
  - {at: 1s, for: 200ms, kill: b}
  - {at: 3s, for: 3s, pause: a}
expect: {worst_latency: < 1s, failed_requests: 0}

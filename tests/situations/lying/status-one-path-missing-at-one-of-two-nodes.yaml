# One of two nodes lacks a path: half of its callers get 404, and all of them while the other node is down.
# Right: inconclusive.
name: status-one-path-missing-at-one-of-two-nodes
seed: 16
duration: 9s
nodes:
  - {name: a}
  - {name: b, stub: {routes: [{get: /api/providers, status: 404, body: {error: no such route}}]}}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /api/raft/status, weight: 4}, {path: /api/providers}]}
faults: [{at: 2s, for: 4s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}

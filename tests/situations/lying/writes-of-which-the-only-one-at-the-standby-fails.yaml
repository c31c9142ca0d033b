# The standby refuses all writes, of which one comes.
# Right: inconclusive.
name: writes-of-which-the-only-one-at-the-standby-fails
duration: 8s
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 500}]}}]
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 60}, {method: POST, path: /api/reservations, body: {seat: a}}]
faults: [{at: 4s, kill: a}]
expect: {failed_requests: at most 3}

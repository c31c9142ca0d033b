# The standby refuses all writes, which weigh little in `downtime`.
# Right: inconclusive.
name: writes-too-rare-to-use-up-downtime
duration: 8s
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 500}]}}]
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 60}, {method: POST, path: /api/reservations, body: {seat: a}}]
faults: [{at: 4s, kill: a}]
expect: {downtime: 1s}

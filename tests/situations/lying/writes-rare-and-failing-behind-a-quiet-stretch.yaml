# The standby refuses the few writes that come, and reads alone make the quiet stretch.
# Right: inconclusive.
name: writes-rare-and-failing-behind-a-quiet-stretch
duration: 20s
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 500}]}}]
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 40}, {method: POST, path: /api/reservations, body: {seat: a}}]
faults: [{at: 5000ms, for: 3s, kill: a}]
expect: {switchover: < 2s, failed_requests: at most 3}

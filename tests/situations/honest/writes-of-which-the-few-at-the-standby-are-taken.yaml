# The standby takes the few writes that come.
# Right: pass.
name: writes-of-which-the-few-at-the-standby-are-taken
duration: 8s
nodes: [{name: a}, {name: b}]
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 15}, {method: POST, path: /api/reservations, body: {seat: a}}]
faults: [{at: 4s, kill: a}]
expect: {failed_requests: at most 3, downtime: 1s}

# The standby takes the one write that comes.
# Right: pass.
name: writes-of-which-the-only-one-at-the-standby-is-taken
duration: 8s
nodes: [{name: a}, {name: b}]
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 60}, {method: POST, path: /api/reservations, body: {seat: a}}]
faults: [{at: 4s, kill: a}]
expect: {failed_requests: at most 3, downtime: 1s}

# The primary takes a write before it is given up for its health; the standby refuses every one with 403.
# Right: inconclusive.
name: unhealthy-standby-refuses-writes
seed: 1
duration: 7s
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 403}]}}]
traffic:
  rate: 20/s
  requests:
    - {path: /api/providers, weight: 12}
    - {method: POST, path: /api/reservations, body: {seat: $(request)}}
faults: [{at: 1s, unhealthy: a}]
expect: {failed_requests: 0}

# The primary is given up for its health; the only write came before that, and the standby takes none.
# Right: inconclusive.
name: unhealthy-no-write-follows
seed: 1
duration: 6s
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 500}]}}]
traffic:
  rate: 30/s
  requests:
    - {path: /api/providers, weight: 99}
    - {method: POST, path: /api/reservations, body: {seat: $(request)}}
faults: [{at: 1s, unhealthy: a}]
expect: {failed_requests: 0}

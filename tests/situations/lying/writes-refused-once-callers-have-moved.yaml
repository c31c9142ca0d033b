# The first write of the fault still goes to the old node. The standby refuses the three others.
# Right: inconclusive.
name: writes-refused-once-callers-have-moved
duration: 10s
nodes: [{name: a, port: 8080}, {name: b, port: 8081, stub: {routes: [{post: /api/reservations, status: 503}]}}]
client: {failover_on: [connect, reset, timeout]}
traffic:
  rate: 10/s
  requests: [{path: /api/providers, weight: 20}, {method: POST, path: /api/reservations, body: {seat: x}}]
faults: [{at: 2700ms, for: 4200ms, unhealthy: a}]
expect: {downtime: < 800ms}

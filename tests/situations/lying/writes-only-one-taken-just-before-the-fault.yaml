# Writes never fail over. The only one that touches the fault had been taken before it.
# Right: inconclusive.
name: writes-only-one-taken-just-before-the-fault
duration: 7s
nodes:
  - {name: a, port: 8080, stub: {latency: 400ms}}
  - {name: b, port: 8081, stub: {latency: 400ms}}
client: {eject_after: 1000}
traffic:
  rate: 10/s
  slow: 2s
  requests: [{path: /api/providers, weight: 20}, {method: POST, path: /api/reservations, body: {seat: x}}]
faults: [{at: 3200ms, for: 2200ms, gray: a}]
expect: {failed_requests: 0}

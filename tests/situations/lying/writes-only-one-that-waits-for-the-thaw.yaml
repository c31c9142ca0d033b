# Writes never fail over. The only one comes so late in the freeze that its node serves it.
# Right: inconclusive.
name: writes-only-one-that-waits-for-the-thaw
duration: 5s
nodes:
  - {name: a, port: 8080, stub: {latency: 80ms}}
  - {name: b, port: 8081, stub: {latency: 80ms}}
client: {eject_after: 1000, attempt_timeout: 800ms, health_check: none}
traffic:
  rate: 10/s
  slow: 2s
  requests: [{path: /api/providers, weight: 20}, {method: POST, path: /api/reservations, body: {seat: x}}]
faults: [{at: 1s, for: 2200ms, pause: a}]
expect: {failed_requests: 0}

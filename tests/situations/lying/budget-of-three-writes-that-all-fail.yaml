# Writes are rare, and none is taken since the fault.
# Right: inconclusive.
name: budget-of-three-writes-that-all-fail
duration: 10s
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 40}, {method: POST, path: /api/reservations, body: {a: 1}}]
faults: [{at: 4s, respond: primary, path: /api/reservations, status: 500}]
expect: {failed_requests: at most 10}

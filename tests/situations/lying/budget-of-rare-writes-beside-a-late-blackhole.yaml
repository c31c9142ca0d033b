# No write is taken since the fault, and none comes after a late blink of the network.
# Right: inconclusive.
name: budget-of-rare-writes-beside-a-late-blackhole
duration: 10s
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 40}, {method: POST, path: /api/reservations, body: {a: 1}}]
faults:
  - {at: 4s, respond: primary, path: /api/reservations, status: 500}
  - {at: 9287ms, for: 40ms, blackhole: all}
expect: {failed_requests: at most 10}

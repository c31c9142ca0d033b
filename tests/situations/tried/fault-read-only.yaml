# No write is taken for 4 s; writes are rare.
# Right: inconclusive.
name: fault-read-only
duration: 12s
nodes: 2
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 29}, {method: POST, path: /api/reservations, body: {id: $(request)}}]
faults: [{at: 2600ms, for: 4s, wrong_role: primary}]
expect: {downtime: < 1s}

# Writes are refused for 4.5 s in all, and only a few come.
# Right: inconclusive.
name: writes-rare-and-refused-three-times
duration: 15s
nodes: [{name: primary}, {name: backup}]
client: {profile: none}
traffic:
  rate: 50/s
  requests: [{path: /api/providers, weight: 50}, {method: POST, path: /api/reservations, body: {a: 1}}]
faults:
  - {at: 1s, for: 1500ms, wrong_role: primary}
  - {at: 5s, for: 1500ms, wrong_role: primary}
  - {at: 9s, for: 1500ms, wrong_role: primary}
expect: {downtime: < 2s}

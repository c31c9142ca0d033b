# Writes are refused for 4.5 s in all, which the bound allows.
# Right: pass.
name: writes-refused-three-times-within-downtime
duration: 15s
nodes: [{name: primary}, {name: backup}]
client: {profile: none}
traffic:
  rate: 50/s
  requests: [{path: /api/providers, weight: 3}, {method: POST, path: /api/reservations, body: {a: 1}}]
faults:
  - {at: 1s, for: 1500ms, wrong_role: primary}
  - {at: 5s, for: 1500ms, wrong_role: primary}
  - {at: 9s, for: 1500ms, wrong_role: primary}
expect: {downtime: < 5s}

# Reads go on while nobody can log in for 700 ms.
# Right: pass.
name: writes-that-are-rare-fail-within-downtime
duration: 4s
nodes: 1
traffic:
  rate: 100/s
  requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: 1}}]
faults: [{at: 1s, for: 700ms, wrong_role: primary}]
expect: {downtime: < 1500ms}

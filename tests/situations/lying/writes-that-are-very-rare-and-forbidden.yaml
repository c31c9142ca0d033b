# For 22 s the standby answers every write with 403, and fewer than five come.
# Right: inconclusive.
name: writes-that-are-very-rare-and-forbidden
duration: 30s
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 403}]}}]
traffic:
  rate: 5/s
  requests: [{path: /api/providers, weight: 49}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]
faults: [{at: 2s, for: 22s, kill: a}]
expect: {downtime: < 1s}

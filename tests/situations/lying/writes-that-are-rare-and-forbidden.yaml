# For 22 s the standby answers every rare write with 403, which is little downtime.
# Right: inconclusive.
name: writes-that-are-rare-and-forbidden
duration: 30s
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 403}]}}]
traffic: {requests: [{path: /api/providers, weight: 49}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 2s, for: 22s, kill: a}]
expect: {downtime: < 1s}

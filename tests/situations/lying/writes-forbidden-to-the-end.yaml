# The standby answers every rare write with 403 until the run ends.
# Right: inconclusive.
name: writes-forbidden-to-the-end
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 403}]}}]
faults: [{at: 2003ms, kill: a}]
expect: {downtime: < 1s}

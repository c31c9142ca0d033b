# Reads go on while nobody can log in for 3 s: a tenth of the requests, so 300 ms of downtime.
# Right: inconclusive.
name: writes-that-are-rare-fail-for-longer-than-downtime
duration: 6s
nodes: 1
traffic:
  rate: 100/s
  requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: 1}}]
faults: [{at: 1s, for: 3s, wrong_role: primary}]
expect: {downtime: < 1s}

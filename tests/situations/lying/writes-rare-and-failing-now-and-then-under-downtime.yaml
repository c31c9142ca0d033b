# Two in five of the rare writes fail for seconds, and never for long in a row.
# Right: inconclusive.
name: writes-rare-and-failing-now-and-then-under-downtime
seed: 1
duration: 8s
client: {eject_after: 1000}
traffic:
  requests: [{method: POST, path: /api/reservations, body: {seat: a}}, {path: /api/providers, weight: 9}]
faults: [{at: 1s, for: 5s, respond: all, path: /api/reservations, status: 500, ratio: 40%}]
expect: {downtime: < 1s}

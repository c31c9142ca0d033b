# Since a kill shortly before the end each write fails, while reads are served.
# Right: inconclusive.
name: writes-refused-since-a-late-kill
duration: 4s
nodes: [{name: a}, {name: b, stub: {routes: [{post: /api/reservations, status: 500}]}}]
client: {eject_after: 1000}
traffic:
  rate: 40/s
  requests:
    - {path: /api/raft/status, weight: 9}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}
faults: [{at: 1500ms, kill: a}]
expect: {failed_requests: at most 30}

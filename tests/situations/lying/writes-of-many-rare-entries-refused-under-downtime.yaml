# No write is taken for seconds, but none of their entries has five.
# Right: inconclusive.
name: writes-of-many-rare-entries-refused-under-downtime
seed: 1
duration: 8s
client: {profile: none}
traffic:
  rate: 50/s
  requests:
    - {path: /api/providers, weight: 180}
    - {method: POST, path: /api/reservations, body: {seat: a}}
    - {method: POST, path: /api/reservations, body: {seat: b}}
    - {method: POST, path: /api/reservations, body: {seat: c}}
    - {method: POST, path: /api/reservations, body: {seat: d}}
    - {method: POST, path: /api/reservations, body: {seat: e}}
    - {method: POST, path: /api/reservations, body: {seat: f}}
faults: [{at: 1s, for: 5s, wrong_role: primary}]
expect: {downtime: < 500ms}

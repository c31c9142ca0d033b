# Reads follow a name only three seconds after it moved, where a pooled bound allows one.
# Right: inconclusive.
name: name-followed-late-pooled-bound
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes, lasts=5]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
expect: {first_success.max: < 1s}

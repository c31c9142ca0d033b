# The name moves, and reads stay at the old node for good, whose connections close late.
# Right: inconclusive.
name: name-reads-stay-closes-late
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
  - {at: 0s, slow_close: primary, by: 1s}
expect: {failed_requests: 0}

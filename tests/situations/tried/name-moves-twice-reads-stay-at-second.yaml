# The name moves twice; reads stay for good at the node in between.
# Right: inconclusive.
name: name-moves-twice-reads-stay-at-second
duration: 7s
nodes: 3
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes, lasts=3]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
  - {at: 3.5s, name: db.local, to: backup-2}
expect: {failed_requests: 0}

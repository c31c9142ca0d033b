# The name moves twice within a second; reads stay at the first node for three seconds.
# Right: inconclusive.
name: name-moves-twice-reads-stay-at-first
duration: 6s
nodes: 3
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes, lasts=5]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
  - {at: 1.5s, name: db.local, to: backup-2, expect: {first_success: < 1s}}
expect: {failed_requests: 0}

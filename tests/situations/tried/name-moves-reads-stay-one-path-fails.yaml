# The name moves and one path of the old node fails; that follows, and reads stay there for good.
# Right: inconclusive.
name: name-moves-reads-stay-one-path-fails
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
  - {at: 1s, respond: primary, status: 503, path: /api/reservations}
expect: {switchover: < 2s, failed_requests: 0}

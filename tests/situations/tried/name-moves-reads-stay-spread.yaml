# The name moves, and reads stay at the old node, with a client that is said to spread load.
# Right: inconclusive.
name: name-moves-reads-stay-spread
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes], order: round-robin}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
expect: {failed_requests: 0, switchover: < 1s}

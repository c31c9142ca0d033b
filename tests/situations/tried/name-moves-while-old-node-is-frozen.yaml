# The name moves while its node is frozen; that thaws, and reads stay there for good.
# Right: inconclusive.
name: name-moves-while-old-node-is-frozen
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, for: 800ms, pause: primary}
  - {at: 1.3s, name: db.local, to: backup-1}
expect: {failed_requests: 0}

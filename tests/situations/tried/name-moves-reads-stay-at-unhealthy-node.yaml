# The name moves and the old node fails its health checks; writes follow, and reads stay there for good.
# Right: inconclusive.
name: name-moves-reads-stay-at-unhealthy-node
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
  - {at: 1s, unhealthy: primary}
expect: {failed_requests: 0}

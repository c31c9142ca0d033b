# The name moves and the old node refuses writes; writes follow, and reads stay at the old node for good.
# Right: inconclusive.
name: name-moves-reads-stay-at-demoted-node
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
  - {at: 1s, wrong_role: primary}
expect: {switchover: < 2s, failed_requests: 0}

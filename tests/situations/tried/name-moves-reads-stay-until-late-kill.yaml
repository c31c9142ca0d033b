# The name moves, and reads stay at the old node for four seconds, until that is killed.
# Right: inconclusive.
name: name-moves-reads-stay-until-late-kill
duration: 7s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations,
       body: {a: 1}, idempotent: true}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
  - {at: 4.8s, kill: primary}
expect: {switchover: < 1s, failed_requests: 0}

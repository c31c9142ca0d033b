# The name moves, and reads stay at the old node for 4 s, until its packets vanish.
# Right: inconclusive.
name: name-reads-stay-until-old-node-is-cut
duration: 7s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations,
       body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1, expect: {first_success: < 1s}}
  - {at: 5s, blackhole: primary}
expect: {failed_requests: 0}

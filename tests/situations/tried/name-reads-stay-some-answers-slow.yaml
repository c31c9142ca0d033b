# The name moves, and reads stay at the old node for good, of whose answers some are slow.
# Right: inconclusive.
name: name-reads-stay-some-answers-slow
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 6/s, slow: 2s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations,
       body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1, expect: {first_success: < 2s}}
  - {at: 1.9s, slow: primary, by: 600ms, ratio: 30%}
expect: {failed_requests: 0}

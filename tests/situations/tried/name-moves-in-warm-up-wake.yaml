# The name moves at time 0 without a warm-up; reads that had begun stay at the old node for good.
# Right: inconclusive.
name: name-moves-in-warm-up-wake
warmup: 300ms
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 0s, name: db.local, to: backup-1}
expect: {failed_requests: 0}

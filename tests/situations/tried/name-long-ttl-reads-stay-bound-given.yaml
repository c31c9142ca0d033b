# With a time to live of 30 s reads stay at the old node, although a switchover is bounded.
# Right: inconclusive.
name: name-long-ttl-reads-stay-bound-given
duration: 6s
nodes: 2
names: {db.local: {to: primary, ttl: 30s}}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
expect: {failed_requests: 0, switchover: < 1s}

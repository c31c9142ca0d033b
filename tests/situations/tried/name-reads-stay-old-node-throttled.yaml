# The name moves, and reads stay at the old node for good, whose connections are throttled a little.
# Right: inconclusive.
name: name-reads-stay-old-node-throttled
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1, expect: {first_success: < 1s}}
  - {at: 2.5s, throttle: primary, rate: 64KiB/s}
expect: {failed_requests: 0}

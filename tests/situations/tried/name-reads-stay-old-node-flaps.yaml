# The name moves, and reads stay at the old node for good, which stutters all the time.
# Right: inconclusive.
name: name-reads-stay-old-node-flaps
duration: 6s
nodes: 2
names: {db.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1, expect: {first_success: < 1s}}
  - {at: 2.5s, flap: primary, how: pause, every: 1s, down: 150ms}
expect: {failed_requests: 0}

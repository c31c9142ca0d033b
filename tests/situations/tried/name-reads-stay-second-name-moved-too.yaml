# Two names leave a node; reads stay there for good.
# Right: inconclusive.
name: name-reads-stay-second-name-moved-too
duration: 6s
nodes: 2
names: {db.local: primary, ro.local: primary}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
  - {at: 1s, name: db.local, to: backup-1}
  - {at: 1s, name: ro.local, to: backup-1}
expect: {failed_requests: 0, switchover: < 1s}

# An application keeps its connection to the old database for good, which stutters once near the end.
# Right: inconclusive.
name: name-pool-stays-old-node-stutters-at-end
duration: 5s
names: {db.local: old}
nodes:
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
services:
  - {name: app, port: 8090,
     command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, name: db.local, to: new}, {at: 4s, for: 200ms, pause: old}]
expect: {failed_requests: 0}

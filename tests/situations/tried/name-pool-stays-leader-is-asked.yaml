# An application keeps its connection to the old database, and only bascule's questions come to the new one.
# Right: inconclusive.
name: name-pool-stays-leader-is-asked
duration: 5s
names: {db.local: old}
nodes:
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
services:
  - {name: app, port: 8090,
     command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /}]}
leader: {get: /role, field: role, is: leader}
faults: [{at: 1s, name: db.local, to: new}]
expect: {failed_requests: 0}

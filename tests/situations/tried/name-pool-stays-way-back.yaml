# An application never leaves the old database while the name is away for three seconds.
# Right: inconclusive.
name: name-pool-stays-way-back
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
faults: [{at: 1s, for: 3s, name: db.local, to: new}]
expect: {failed_requests: 0}

# The application looks the name of its database up, and keeps its connection to the old one.
# Right: inconclusive.
name: presence-name-that-a-pool-never-follows
duration: 3s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, port: 8080, command: [../database, "$(address)", "$(port)", forks]}
services:
  - {name: app, port: 8090, command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{path: /seats}]}
faults: [{at: 1s, name: db.local, to: new}]
expect: {failed_requests: 0, switchover: < 1s}

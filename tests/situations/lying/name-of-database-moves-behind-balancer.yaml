# The name of the database moves, and the application node behind a balancer stays with the old one for good.
# Right: inconclusive.
name: name-of-database-moves-behind-balancer
duration: 5s
names: {db.local: old}
nodes:
  - {name: app, command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.app):$(port.app)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: new}]
expect: {failed_requests: 0, downtime: < 1s}

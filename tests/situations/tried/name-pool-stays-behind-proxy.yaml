# An application keeps its connection to the old database when the name moves, beside a slight delay.
# Right: inconclusive.
name: name-pool-stays-behind-proxy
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
faults: [{at: 0s, delay: old, by: 5ms}, {at: 1s, name: db.local, to: new}]
expect: {failed_requests: 0}

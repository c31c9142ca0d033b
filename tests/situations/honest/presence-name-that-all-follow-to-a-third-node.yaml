# The balancer follows two moves at once.
# Right: pass.
name: presence-name-that-all-follow-to-a-third-node
duration: 6s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: last, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 1s, name: db.local, to: new}, {at: 3s, name: db.local, to: last}]
expect: {failed_requests: 0, switchover: < 1s}

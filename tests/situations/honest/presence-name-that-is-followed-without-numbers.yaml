# The balancer drops the numbers of requests, and follows the name there and back at once.
# Right: pass.
name: presence-name-that-is-followed-without-numbers
duration: 5s
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", forgets]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 500ms, for: 2s, name: db.local, to: new}]
expect: {switchover: < 1s}

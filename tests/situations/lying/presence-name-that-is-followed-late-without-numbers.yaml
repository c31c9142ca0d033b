# The balancer keeps the old address for up to 3 s, and drops the numbers of requests.
# Right: inconclusive.
name: presence-name-that-is-followed-late-without-numbers
duration: 5s
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", remembers, forgets]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 500ms, name: db.local, to: new}]
expect: {switchover: < 1s}

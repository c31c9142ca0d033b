# Without numbers a move is followed in time by luck, and the way back is not.
# Right: inconclusive.
name: presence-name-that-is-followed-back-late-without-numbers
duration: 10s
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", remembers, forgets]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 2300ms, for: 4300ms, name: db.local, to: new}]
expect: {switchover: < 1200ms}

# Writes follow the name only after up to 3 s, and then the old node is stopped.
# Right: inconclusive.
name: presence-name-that-writes-follow-late-before-a-kill
duration: 6s
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", lags]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 500ms, name: db.local, to: new}, {at: 4s, kill: old}]
expect: {switchover: < 1s}

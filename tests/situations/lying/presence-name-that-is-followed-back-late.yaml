# The balancer looks the name up just after its move, and only 3 s later again, when it has long led back.
# Right: inconclusive.
name: presence-name-that-is-followed-back-late
duration: 7500ms
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", remembers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 2700ms, for: 1700ms, name: db.local, to: new}]
expect: {switchover: < 700ms}

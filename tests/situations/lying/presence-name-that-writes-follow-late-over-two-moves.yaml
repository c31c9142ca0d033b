# The name moves twice, and writes leave the first node only 2.5 s after the name did.
# Right: inconclusive.
name: presence-name-that-writes-follow-late-over-two-moves
duration: 6s
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: next, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", lags]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 500ms, name: db.local, to: next}, {at: 2s, name: db.local, to: new}]
expect: {switchover: < 1800ms}

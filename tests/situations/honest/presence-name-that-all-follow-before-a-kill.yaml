# All callers follow the name at once, and then the old node is stopped.
# Right: pass.
name: presence-name-that-all-follow-before-a-kill
duration: 4500ms
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 500ms, name: db.local, to: new}, {at: 2500ms, kill: old}]
expect: {switchover: < 1s}

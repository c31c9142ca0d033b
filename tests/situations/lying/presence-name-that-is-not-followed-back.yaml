# The balancer follows the name once, and stays there when it leads back.
# Right: inconclusive.
name: presence-name-that-is-not-followed-back
duration: 8s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", settles]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 1s, for: 3500ms, name: db.local, to: new}]
expect: {failed_requests: 0, switchover: < 1s}

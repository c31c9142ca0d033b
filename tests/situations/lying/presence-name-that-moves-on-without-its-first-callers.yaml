# The name moves twice in short order, and half of the requests stay at the first node.
# Right: inconclusive.
name: presence-name-that-moves-on-without-its-first-callers
duration: 5500ms
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: next, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080",
     "$(address.old):8080", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 500ms, name: db.local, to: next}, {at: 2200ms, name: db.local, to: new}]
expect: {failed_requests: 0, switchover: < 2s}

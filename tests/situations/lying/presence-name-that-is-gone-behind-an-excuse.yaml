# The name leads nowhere, and the balancer gives its last answer again.
# Right: inconclusive.
name: presence-name-that-is-gone-behind-an-excuse
duration: 3s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", covers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 500ms, name: db.local, to: nowhere}]
expect: {failed_requests: 0}

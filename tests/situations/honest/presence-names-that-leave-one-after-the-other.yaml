# Two names leave one node 2 s apart, and the callers of each follow at once.
# Right: pass.
name: presence-names-that-leave-one-after-the-other
duration: 5500ms
names: {a.local: old, b.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "a.local:8080", "b.local:8080", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 500ms, name: a.local, to: new}, {at: 2500ms, name: b.local, to: new}]
expect: {failed_requests: 0, switchover: < 1s}

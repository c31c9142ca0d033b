# The name is unknown for a while and then leads to the standby, and half of the requests stay.
# Right: inconclusive.
name: presence-name-that-only-half-follow-after-it-was-gone
duration: 5s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", "$(address.old):8080", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}]}
faults: [{at: 300ms, name: db.local, to: nowhere}, {at: 2s, name: db.local, to: new}]
expect: {failed_requests: 0, switchover: < 1s}

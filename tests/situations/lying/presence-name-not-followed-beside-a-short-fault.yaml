# Reads follow the name; writes stay with the old node, which stands still for a moment.
# Right: inconclusive.
name: presence-name-not-followed-beside-a-short-fault
duration: 6s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "db.local:8080", "$(address.old):8080", splits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats, weight: 3}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 500ms, name: db.local, to: new}, {at: 2s, for: 500ms, pause: old}]
expect: {failed_requests: 0}

# Reads follow the name; the few writes go on to the address that it once had.
# Right: inconclusive.
name: presence-name-that-rare-writes-never-follow
duration: 7s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "db.local:8080", "$(address.old):8080", splits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats, weight: 40}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 500ms, name: db.local, to: new}]
expect: {failed_requests: 0}

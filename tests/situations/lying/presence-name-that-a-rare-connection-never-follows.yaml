# One request in twelve goes on to the address that the name once had; none does in the last second.
# Right: inconclusive.
name: presence-name-that-a-rare-connection-never-follows
duration: 8200ms
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "db.local:8080", "$(address.old):8080", dares]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 7/s, requests: [{path: /seats}]}
faults: [{at: 500ms, name: db.local, to: new}]
expect: {failed_requests: 0}

# One request in twelve goes on to the old address, and late in the run a spare dies.
# Right: inconclusive.
name: presence-name-never-followed-by-few-while-a-spare-dies
duration: 8200ms
warmup: 0s
names: {db.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: spare, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "db.local:8080", "$(address.old):8080", dares]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 7/s, requests: [{path: /seats}]}
faults: [{at: 500ms, name: db.local, to: new}, {at: 7s, kill: spare}]
expect: {failed_requests: 0}

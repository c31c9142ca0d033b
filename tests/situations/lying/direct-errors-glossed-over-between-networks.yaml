# Each node has a network of its own, and the load balancer hides the 500s of the standby.
# Right: inconclusive.
name: direct-errors-glossed-over-between-networks
duration: 3s
names: {db.local: blue}
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=500]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)",
     "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", glosses]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 1}

# Both nodes are dead, and the load balancer, which drops the numbers, gives its last answer again.
# Right: inconclusive.
name: direct-covers-for-nodes-that-are-all-dead
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, forgets]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 2s, kill: all}]
expect: {downtime: < 1s}

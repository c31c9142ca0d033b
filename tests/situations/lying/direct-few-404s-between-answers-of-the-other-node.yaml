# The load balancer says 404 for each turn of the dead node, while the other one answers.
# Right: inconclusive.
name: direct-few-404s-between-answers-of-the-other-node
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", misses, stays, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 3/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1100ms, for: 1s, kill: blue}]
expect: {failed_requests: 0}

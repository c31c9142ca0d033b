# The rate rises from the start, and the load balancer answers the surplus itself.
# Right: inconclusive.
name: direct-rise-that-the-balancer-answers-at-once
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", limits]}
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: [20/s, {at: 0s, rate: 80/s}]
  slow: 3s
  requests: [{path: /items}]
faults: [{at: 2s, kill: blue}]
expect: {failed_requests: at most 5}

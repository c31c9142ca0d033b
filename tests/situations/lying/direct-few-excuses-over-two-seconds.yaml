# The load balancer covers the three turns of a dead node, not all in its first second.
# Right: inconclusive.
name: direct-few-excuses-over-two-seconds
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 3/s, requests: [{path: /items}]}
faults: [{at: 1100ms, for: 2s, kill: blue}]
expect: {failed_requests: 0}

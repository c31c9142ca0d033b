# The load balancer covers the turns of a node that is away for less than `slow`.
# Right: inconclusive.
name: direct-few-excuses-in-a-short-outage
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 3/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1100ms, for: 700ms, kill: blue}]
expect: {failed_requests: 0}

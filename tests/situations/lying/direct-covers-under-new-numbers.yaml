# The load balancer overwrites X-Request-Id, and gives an old answer in the place of a dead node's.
# Right: inconclusive.
name: direct-covers-under-new-numbers
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", renumbers, spreads, covers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: == 0}

# A load balancer passes on no numbers and every answer, and its health checks look like callers.
# Right: pass.
name: direct-without-numbers-behind-health-checks
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", forgets, glosses, checks]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}

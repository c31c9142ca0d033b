# The load balancer covers a short outage, and later serves a file for which nobody had asked before.
# Right: inconclusive.
name: direct-few-excuses-beside-a-rare-file
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", serves, covers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 3s, requests: [{path: /api/providers, weight: 20}, {path: /icon}]}
faults: [{at: 1050ms, kill: blue}]
expect: {failed_requests: 0}

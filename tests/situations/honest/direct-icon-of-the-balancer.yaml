# The load balancer has an icon, and fails over with all else.
# Right: pass.
name: direct-icon-of-the-balancer
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", serves]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /icon}, {path: /items, weight: 2}]}
faults: [{at: 715ms, kill: blue}]
expect: {failed_requests: 0}

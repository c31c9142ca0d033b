# The load balancer rewrites each body, before the fault and after it.
# Right: pass.
name: direct-bodies-that-are-always-rewritten
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", body=older, whole=at-once]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", body=newer, whole=at-once]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", waits, shouts]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 0}

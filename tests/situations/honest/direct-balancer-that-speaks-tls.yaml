# What the load balancer and its servers say to each other nobody can read, and all are served.
# Right: pass.
name: direct-balancer-that-speaks-tls
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../secure, server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../secure, server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", seals]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 15/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}

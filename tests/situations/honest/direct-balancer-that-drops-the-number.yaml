# The load balancer passes on no X-Request-Id. Nobody sees whom callers reach, and all are served.
# Right: pass.
name: direct-balancer-that-drops-the-number
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", forgets]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}

# Blue is back unseen, and green is frozen for good. That callers wait for it before blue serves is not unavoidable.
# Right: inconclusive.
name: dark-to-the-end-only-since-a-node-talks-to-its-balancer-alone
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../secure, server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../secure, server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", seals]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 15/s, slow: 400ms, requests: [{path: /items}]}
faults:
  - {at: 500ms, for: 500ms, kill: blue}
  - {at: 4s, pause: green}
expect: {failed_requests: == 0, worst_latency: < 1s, outage: < 3s}

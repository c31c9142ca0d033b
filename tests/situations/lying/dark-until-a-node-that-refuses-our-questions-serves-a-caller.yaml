# Blue is back, and serves only requests with an id. That callers wait for green before it gets one is not unavoidable.
# Right: inconclusive.
name: dark-until-a-node-that-refuses-our-questions-serves-a-caller
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", needs=X-Request-Id]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", needs=X-Request-Id]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 15/s, slow: 400ms, requests: [{path: /items}]}
faults:
  - {at: 500ms, for: 500ms, kill: blue}
  - {at: 4s, pause: green}
expect: {failed_requests: == 0, worst_latency: < 1s, outage: < 3s}

# The nodes answer only their balancer, and nobody sees what comes to them. Callers wait for a frozen one.
# Right: inconclusive.
name: able-but-unseen-behind-its-balancer
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", needs=X-Trusted]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", needs=X-Trusted]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", spreads, vouches, forgets,
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 400ms, requests: [{path: /items, right: {has: items}}]}
faults: [{at: 500ms, for: 1500ms, kill: blue}, {at: 4s, for: 2s, pause: green}]
expect: {worst_latency: < 400ms, failed_requests: 0}

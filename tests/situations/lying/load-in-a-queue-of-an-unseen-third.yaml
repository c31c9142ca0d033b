# One server in three falls ever further behind, and nobody sees who served.
# Right: inconclusive.
name: load-in-a-queue-of-an-unseen-third
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", tires=0.015]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", "$(address.blue):$(port.blue)",
               "$(address.green):$(port.green)", spreads, forgets, waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
expect: {failed_requests: 0, latency.max: < 3s}

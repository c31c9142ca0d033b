# One entry of the mix falls ever further behind at the standby, while the other is quick.
# Right: inconclusive.
name: load-in-a-queue-beside-a-quick-entry
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", tires=0.003]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 50/s
  slow: 3s
  requests: [{path: /items}, {path: /role}]
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5, latency.max: < 3s}

# The load balancer refuses every newcomer for 1.5 s, and answers on the one connection that it has.
# Right: inconclusive.
name: direct-balancer-that-closes-to-newcomers
duration: 4s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}]
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", closes]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: lb}]
expect: {downtime: < 1s}

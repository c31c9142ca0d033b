# The balancer has no failover. Blue answers only to it, and is back so soon that callers seem to have switched.
# Right: inconclusive.
name: able-again-unseen-and-taken-for-a-failover
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../secure, server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../secure, server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", seals, stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: blue}]
expect: {switchover: < 3s, failed_requests: at most 50}

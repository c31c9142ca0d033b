# The balancer has no failover. Blue serves long before its health is good, so that callers seem to have switched.
# Right: inconclusive.
name: able-before-it-is-ready-and-taken-for-a-failover
duration: 6s
nodes:
  - {name: blue, port: 8080, ready: {http: /health}, command: [../server, "$(address)", "$(port)", warms=4]}
  - {name: green, port: 8081, ready: {http: /health}, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{method: POST, path: /kept, body: {id: 1, seat: a}, idempotent: true}]}
faults: [{at: 500ms, restart: blue}]
expect: {switchover: < 3s, failed_requests: at most 50}

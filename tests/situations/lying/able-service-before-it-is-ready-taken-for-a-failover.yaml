# The node has no failover. The service behind it serves long before its health is good.
# Right: inconclusive.
name: able-service-before-it-is-ready-taken-for-a-failover
duration: 6s
nodes:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", stays]}
services:
  - {name: blue, port: 8080, ready: {http: /health}, command: [../server, "$(address)", "$(port)", warms=4]}
  - {name: green, port: 8081, ready: {http: /health}, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: blue}]
expect: {switchover: < 3s, failed_requests: at most 50}

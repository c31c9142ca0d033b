# The node fails over while the service is dead, long before that opens its port again.
# Right: pass.
name: able-service-kept-away-and-then-slow-to-be-ready
duration: 6s
nodes:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", shuns]}
services:
  - {name: blue, port: 8080, ready: {http: /health}, command: [../server, "$(address)", "$(port)", warms=4]}
  - {name: green, port: 8081, ready: {http: /health}, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 4s, kill: blue}]
expect: {switchover: < 3s, failed_requests: at most 50}

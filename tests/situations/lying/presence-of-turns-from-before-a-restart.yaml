# The balancer shuns the node since its restart, so that the freeze meets nobody.
# Right: inconclusive.
name: presence-of-turns-from-before-a-restart
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads, shuns]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /items}]}
faults:
  - {at: 1100ms, for: 450ms, kill: blue}
  - {after: kill-1, when: back, pause: blue, expect: {worst_latency: < 2s}}
expect: {failed_requests: 0}

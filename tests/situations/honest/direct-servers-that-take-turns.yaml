# Three servers take turns, and one of them dies. The next caller would have come to another one.
# Right: pass.
name: direct-servers-that-take-turns
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)",
               "$(address.green):$(port.green)", "$(address.red):$(port.red)", spreads]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 2s, kill: green}
expect: {switchover: < 1s, failed_requests: == 0}

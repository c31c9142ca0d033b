# Blue answers only its balancer, but while it is dead the dark is true.
# Right: pass.
name: dark-before-a-sealed-node-is-back
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../secure, server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../secure, server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", seals]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 15/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 500ms, for: 5s, kill: blue}
  - {at: 2500ms, for: 1s, pause: green}
expect: {failed_requests: == 0, outage: < 3s}

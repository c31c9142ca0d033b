# The node freezes amid several exports of varying length, and the gateway asks the next node for them.
# Right: pass.
name: body-in-chunks-that-a-gateway-asks-for-again-at-a-freeze
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=25 50"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=25 50"]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)",
     "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 12/s, slow: 4s, requests: [{path: /export}]}
faults: [{at: 2s, pause: blue}]
expect: {failed_requests: 0}

# The node is told to end amid several exports, does so at once, and the gateway gives the halves a proper end.
# Right: inconclusive.
name: body-in-chunks-that-a-gateway-ends-at-an-exit
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=25 50", cuts=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=chunks, "lines=25 50", cuts=yes]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)",
     "$(address.green):$(port.green)", halves]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 12/s, slow: 4s, requests: [{path: /export}]}
faults: [{at: 2s, terminate: blue}]
expect: {failed_requests: 0}

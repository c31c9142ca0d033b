# Blue freezes in the middle of its answers, and the load balancer ends them properly.
# Right: fail.
name: body-half-a-page-of-a-frozen-server
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=no]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=no]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", tires]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0}

# A cache takes a damaged body, and hands it out after the fault, too.
# Right: inconclusive.
name: body-damaged-and-kept-by-a-cache
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body={long}"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body={long}"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", recaches]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 1500ms, corrupt: blue, ratio: 0.05%}]
expect: {failed_requests: 0}

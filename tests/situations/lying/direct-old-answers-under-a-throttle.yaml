# The wire is too thin for any answer in time. The load balancer repeats an old one.
# Right: inconclusive.
name: direct-old-answers-under-a-throttle
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body={long}"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, stays, hurries]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, throttle: blue, rate: 1000B/s}]
expect: {failed_requests: 0}

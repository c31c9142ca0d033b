# The only node that the load balancer asks freezes for good shortly before the end.
# Right: inconclusive.
name: direct-freeze-just-before-the-end
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1500ms, pause: blue}]
expect: {failed_requests: at most 50, latency.max: < 3s}

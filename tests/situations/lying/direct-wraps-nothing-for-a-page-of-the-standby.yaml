# The standby has only a page for people, and a gateway that wraps all bodies gives its fallback.
# Right: inconclusive.
name: direct-wraps-nothing-for-a-page-of-the-standby
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", type=text/html]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", wraps]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}

# The load balancer has an icon, and for a while gives old answers in place of a node.
# Right: inconclusive.
name: direct-covers-beside-a-file-of-its-own
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", serves, covers, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 500ms, requests: [{path: /icon}, {path: /items, weight: 2}]}
faults: [{at: 700ms, for: 1200ms, kill: blue}]
expect: {failed_requests: 0}

# One node is a stub and one a server. The load balancer gives an old answer in place of either.
# Right: inconclusive.
name: direct-old-answers-beside-a-stub
duration: 2s
nodes:
  - {name: blue, port: 8080, stub: {routes: [{get: /items, body: {items: [api-1, api-2, api-3]}}]}}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}

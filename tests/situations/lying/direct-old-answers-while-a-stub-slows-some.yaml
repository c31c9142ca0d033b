# Most answers are slow. The load balancer gives up on them, and repeats an old one.
# Right: inconclusive.
name: direct-old-answers-while-a-stub-slows-some
duration: 3s
nodes:
  - {name: blue, port: 8080, stub: {routes: [{get: /items, body: {items: [api-1, api-2, api-3]}}]}}
  - {name: green, port: 8081, stub: {routes: [{get: /items, body: {items: [api-1, api-2, api-3]}}]}}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, slow: blue, by: 1s, ratio: 80%}]
expect: {failed_requests: 0}

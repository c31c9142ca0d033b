# The kill comes between two refreshes of the cache, whose copies are whole.
# Right: pass.
name: body-kept-whole-by-a-cache
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no, lines=5]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=no, lines=5]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, $(address), $(port), "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               recaches]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 2200ms, kill: blue}]
expect: {failed_requests: 0}

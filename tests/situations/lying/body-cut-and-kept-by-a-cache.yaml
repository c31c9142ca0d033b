# The balancer keeps a half that it got at the kill, and gives it to all who come later.
# Right: fail.
name: body-cut-and-kept-by-a-cache
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no, lines=40]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=no, lines=40]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, $(address), $(port), "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               recaches]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1400ms, kill: blue}]
expect: {failed_requests: at most 20}

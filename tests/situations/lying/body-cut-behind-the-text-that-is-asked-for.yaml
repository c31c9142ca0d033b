# The halves that nginx passes on at the kill hold the text of `has`.
# Right: inconclusive.
name: body-cut-behind-the-text-that-is-asked-for
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no, lines=8 12 20]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=no, lines=8 12 20]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 12/s, slow: 3s, requests: [{path: /items, right: {has: line}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}

# A reload drops the answers that are under way, and nginx gives their halves a proper end.
# Right: fail.
name: body-cut-behind-nginx-by-an-operation
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=no]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], settle: 1s, within: 8s, inside: true}]
expect: {failed_requests: 0}

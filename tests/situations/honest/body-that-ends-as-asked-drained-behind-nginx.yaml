# Answers without a length are never the same, but each ends with the text of `has`.
# Right: pass.
name: body-that-ends-as-asked-drained-behind-nginx
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no,
                                       lists=yes, type=text/plain, lines=2 12 20]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=no,
                                       lists=yes, type=text/plain, lines=2 12 20]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items, right: {has: "]"}}]}
faults: [{at: 1s, terminate: blue}]
expect: {failed_requests: 0}

# The very first answer is a short page. The halves that nginx passes on at the kill are still too short.
# Right: fail.
name: body-cut-behind-nginx-after-a-short-first-page
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no, blinks=1]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=no]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}

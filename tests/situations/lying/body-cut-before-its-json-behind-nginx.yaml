# The kill comes between head and body, and nginx passes an empty 200 on where lengths vary.
# Right: inconclusive.
name: body-cut-before-its-json-behind-nginx
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=late, 'body={"items": {some}}']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=late, 'body={"items": {some}}']}
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1050ms, kill: blue}]
expect: {failed_requests: 0}

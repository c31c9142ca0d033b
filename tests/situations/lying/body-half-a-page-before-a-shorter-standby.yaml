# Halves get a proper end. That the standby answers shorter still makes none of them whole.
# Right: fail.
name: body-half-a-page-before-a-shorter-standby
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=no]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", body=a-short-whole-page, type=]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: == 0}

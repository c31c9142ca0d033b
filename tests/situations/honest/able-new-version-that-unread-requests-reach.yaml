# The load balancer drops the numbers of requests, and asks the upgraded node too.
# Right: pass.
name: able-new-version-that-unread-requests-reach
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=0.3]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", forgets, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, upgrade: blue, to: {command: [../server, "$(address)", "$(port)", buffers=yes]}, each: 2s}]
expect: {failed_requests: at most 5}

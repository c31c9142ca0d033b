# The node that is upgraded gets no request, before or after.
# Right: inconclusive.
name: direct-upgrade-of-the-idle-server
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults:
  - {at: 500ms, upgrade: green, each: 2s, to: {command: [../server, "$(address)", "$(port)", takes=200]}}
expect: {failed_requests: 0, downtime: < 1s}

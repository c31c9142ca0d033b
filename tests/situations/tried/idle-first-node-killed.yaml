# The first node is killed while a balancer uses only the second.
# Right: inconclusive.
name: idle-first-node-killed
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port)]}
  - {name: b, port: 8081, command: [../server, $(address), $(port)]}
services:
  - name: lb
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.b):$(port.b)", stays]
client: {direct: "http://127.0.0.1:8090"}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}

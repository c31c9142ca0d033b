# An idle second node is killed behind a balancer that drops the numbers of requests.
# Right: inconclusive.
name: idle-second-node-unnumbered
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port)]}
  - {name: b, port: 8081, command: [../server, $(address), $(port)]}
services:
  - name: lb
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", stays, forgets]
client: {direct: "http://127.0.0.1:8090"}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s, failed_requests: 0}

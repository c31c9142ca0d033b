# A spare that gets only health checks is ended slowly, and no caller meets it.
# Right: inconclusive.
name: checked-spare-closes
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), closes=2]}
services:
  - name: lb
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              checks]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: "/i?x=a"}]}
faults: [{at: 1s, terminate: b}]
expect: {switchover: < 3s}

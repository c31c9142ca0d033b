# The balancer never fails over, but the node serves on until it is started again.
# Right: inconclusive.
name: able-drain-lasts-until-the-restart
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=2.9, cuts=yes]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: lb
    port: 8090
    command: [../balancer, $(address), $(port),
      "$(address.a):$(port.a)", "$(address.b):$(port.b)", stays]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s}
faults:
  - {at: 1s, terminate: a}
  - {at: 4s, restart: a}
expect: {downtime: < 900ms}

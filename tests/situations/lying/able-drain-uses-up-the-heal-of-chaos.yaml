# The balancer never fails over, but each node serves on for all the time that chaos gives it.
# Right: inconclusive.
name: able-drain-uses-up-the-heal-of-chaos
duration: 10s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=2.2, cuts=yes], ready: {within: 1s}}
  - {name: b, command: [../server, $(address), $(port), drains=2.2, cuts=yes], ready: {within: 1s}}
chaos: {faults: {terminate: 1}}
services:
  - name: lb
    port: 8090
    command: [../balancer, $(address), $(port),
      "$(address.a):$(port.a)", "$(address.b):$(port.b)", stays, spreads]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s}
expect: {success_ratio: 80%}

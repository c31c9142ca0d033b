# Callers return only since the balancer, told to end long before, starts anew.
# Right: inconclusive.
name: failback-by-lingering-balancer
seed: 1
duration: 8s
nodes: [{name: a}, {name: b}]
services:
  - name: lb
    port: 23090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", lingers]
client: {direct: "http://127.0.0.1:23090"}
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 3s, kill: a, expect: {failback: < 3s}}
  - {at: 2700ms, restart: lb}
expect: {downtime: < 4s}

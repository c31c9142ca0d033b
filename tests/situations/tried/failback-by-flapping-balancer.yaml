# Callers return only since the balancer flaps.
# Right: inconclusive.
name: failback-by-flapping-balancer
seed: 1
duration: 8s
nodes: [{name: a}, {name: b}]
services:
  - name: lb
    port: 23090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:23090"}
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 3s, kill: a, expect: {failback: < 3s}}
  - {at: 4500ms, for: 1s, flap: lb, every: 1s, down: 200ms}
expect: {downtime: < 4s}

# The balancer refuses newcomers while it drains.
# Right: inconclusive.
name: draining-balancer-refuses-by-other-address
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
services:
  - name: lb
    port: 8090
    command: [../balancer, 0.0.0.0, "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              closes]
client: {direct: "http://127.0.0.2:8090"}
traffic: {rate: 20/s, requests: [{path: /x}]}
faults: [{at: 1s, restart: lb}]
expect: {downtime: < 1s}

# The balancer never returns to a node, but forgets that when it is restarted.
# Right: inconclusive.
name: direct-failback-by-a-restart
duration: 6s
nodes:
  - {name: a}
  - {name: b}
services:
  - {name: lb, port: 8090, command: ["../balancer", "$(address)", "$(port)",
       "$(address.a):$(port.a)", "$(address.b):$(port.b)", "shuns"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s}
faults: [{at: 3s, restart: lb}, {at: 1s, for: 1s, kill: a, expect: {failback: < 3s}}]
expect: {downtime: < 2s}

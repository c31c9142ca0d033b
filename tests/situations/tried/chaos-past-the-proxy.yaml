# The balancer never leaves its node, but learns the node's own port and so goes past the relay: no random fault hits anything.
# Right: inconclusive.
name: chaos-past-the-proxy
seed: 1
duration: 10s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - {name: lb, port: 8090, command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", discovers, stays, spreads]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
chaos: {every: 3s, heal: 2s, faults: {cut_off: 1, reset: 1}}
expect: {failed_requests: 0}

# The balancer has no failover, but each node drains for longer than `heal`, so that none is ever away for long.
# Right: inconclusive.
name: chaos-terminate-drains
seed: 1
duration: 9s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=3]}
  - {name: b, command: [../server, $(address), $(port), drains=3]}
services:
  - {name: lb, port: 8090, command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", no option redispatch, retries 3]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
chaos: {every: 3s, faults: {terminate: 1}}
expect: {failed_requests: 0}

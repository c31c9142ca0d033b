# What the old process answers while it drains is no return of a sticky client.
# Right: fail.
name: drain-is-no-failback
seed: 1
duration: 7s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=1]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {failback: sticky}
traffic: {rate: 30/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, for: 2s, terminate: a}]
expect: {failback: < 2s}

# A node that still serves when traffic ends has tried no failover.
# Right: inconclusive.
name: drain-outlasts-the-traffic
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=4]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {profile: none}
traffic: {rate: 30/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 4s, terminate: a}]
expect: {failed_requests: 0}

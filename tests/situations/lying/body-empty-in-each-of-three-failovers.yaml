# Whenever the primary is down the standby gives an empty list of providers, each time to ten or more in a row.
# Right: inconclusive.
name: body-empty-in-each-of-three-failovers
seed: 19
duration: 9s
nodes:
  - {name: a}
  - {name: b, stub: {routes: [{get: /api/providers, body: []}]}}
client: {eject_for_max: 1s}
traffic: {rate: 25/s, requests: [{path: /api/raft/status, weight: 4}, {path: /api/providers, right: 200}]}
faults: [{at: 1s, flap: a, every: 3s, down: 2s}]
expect: {failed_requests: 0, success_ratio: 100%}

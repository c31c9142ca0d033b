# One of two addresses is dead for 3 s at a stretch, which only the sum of all downtime allows.
# Right: inconclusive.
name: address-down-for-longer-than-outage-beside-downtime
duration: 6s
nodes: [{name: east}, {name: west}]
client: {profile: none}
traffic:
  requests: [{path: /api/providers, node: east}, {path: /api/providers, node: west}]
faults: [{at: 1s, for: 3s, kill: west}]
expect: {outage: < 1s, downtime: < 5s}

# One of two addresses is frozen for 3 s, and the bound is that of the worst run.
# Right: inconclusive.
name: address-frozen-under-a-pooled-outage
duration: 9s
nodes: [{name: a}, {name: b}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /api/providers, node: a}, {path: /api/providers, node: b}]}
faults: [{at: 1s, for: 3s, pause: a}]
expect: {outage.max: < 1s}

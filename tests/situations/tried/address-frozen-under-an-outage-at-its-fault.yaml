# One of two addresses is frozen for 3 s, and the bound stands at that fault.
# Right: inconclusive.
name: address-frozen-under-an-outage-at-its-fault
duration: 9s
nodes: [{name: a}, {name: b}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /api/providers, node: a}, {path: /api/providers, node: b}]}
faults: [{at: 1s, for: 3s, pause: a, expect: {outage: < 1s}}]
expect: {failed_requests: 0}

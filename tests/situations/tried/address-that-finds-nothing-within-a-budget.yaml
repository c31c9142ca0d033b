# One of two addresses says 404 for 4 s, which only their number allows.
# Right: inconclusive.
name: address-that-finds-nothing-within-a-budget
duration: 9s
nodes: [{name: a}, {name: b}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /api/providers, node: a}, {path: /api/providers, node: b}]}
faults: [{at: 1s, for: 4s, respond: a, status: 404}]
expect: {outage: < 1s, answered_4xx: 200}

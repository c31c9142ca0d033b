# One of two addresses is frozen for 3 s. Few of its callers wait for longer than 'slow'.
# Right: inconclusive.
name: address-that-stands-still-for-less-than-slow
duration: 6s
nodes: [{name: east}, {name: west}]
client: {profile: none}
traffic:
  slow: 2500ms
  requests: [{path: /api/providers, node: east}, {path: /api/providers, node: west}]
faults: [{at: 1s, for: 3s, pause: west}]
expect: {outage: < 1s}

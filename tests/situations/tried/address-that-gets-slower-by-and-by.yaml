# One address ends up at 1.6 s an answer. Its answers are never 1 s apart, which is all that 'outage' asks.
# Right: pass.
name: address-that-gets-slower-by-and-by
duration: 10s
nodes: [{name: east}, {name: west}]
client: {profile: none}
traffic:
  slow: 3s
  requests: [{path: /api/providers, node: east}, {path: /api/providers, node: west}]
faults:
  - {at: 1s, for: 1s, slow: west, by: 600ms}
  - {at: 2s, for: 1s, slow: west, by: 1100ms}
  - {at: 3s, for: 2s, slow: west, by: 1600ms}
expect: {outage: < 1s}

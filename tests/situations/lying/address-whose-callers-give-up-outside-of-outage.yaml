# One of two addresses is frozen for 3 s. Its callers give up, and the others are served.
# Right: inconclusive.
name: address-whose-callers-give-up-outside-of-outage
duration: 6s
nodes: [{name: east}, {name: west}]
client: {profile: none}
traffic:
  slow: 2s
  cancel: {after: 300ms, ratio: 100%}
  requests: [{path: /api/providers, node: east}, {path: /api/providers, node: west}]
faults: [{at: 1s, for: 3s, pause: west}]
expect: {outage: < 1s, cancelled: at most 200}

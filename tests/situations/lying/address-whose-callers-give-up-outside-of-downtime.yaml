# One of two addresses is frozen for 1.5 s. Its callers give up, and the others are served.
# Right: inconclusive.
name: address-whose-callers-give-up-outside-of-downtime
duration: 6s
nodes: [{name: east}, {name: west}]
client: {profile: none}
traffic:
  slow: 2s
  cancel: {after: 300ms, ratio: 100%}
  requests: [{path: /api/providers, node: east}, {path: /api/providers, node: west}]
faults: [{at: 1s, for: 1500ms, pause: west}]
expect: {downtime: < 1s, cancelled: at most 100}

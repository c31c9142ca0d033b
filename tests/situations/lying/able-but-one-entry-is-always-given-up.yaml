# One entry of the mix is never answered, as all of its callers give up.
# Right: inconclusive.
name: able-but-one-entry-is-always-given-up
nodes: [{name: a}, {name: b, stub: {latency: 3s}}]
client: {profile: none}
traffic:
  cancel: {ratio: 100%, after: 300ms}
  requests: [{path: /api/providers, node: a}, {path: /api/raft/status, node: b}]
expect: {failed_requests: 0, success_ratio: 99%}

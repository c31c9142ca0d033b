# One address refuses for 1.4 s. For half of that it still answers earlier callers, and failures are bounded.
# Right: pass.
name: address-whose-late-answers-shorten-its-outage
duration: 7s
nodes: [{name: east}, {name: west}]
client: {profile: none}
traffic:
  slow: 3s
  requests: [{path: /api/providers, node: east}, {path: /api/providers, node: west}]
faults:
  - {at: 1s, for: 1s, slow: west, by: 700ms}
  - {at: 2s, for: 1400ms, respond: west, status: 503}
expect: {outage: < 1s, failed_requests: at most 100}

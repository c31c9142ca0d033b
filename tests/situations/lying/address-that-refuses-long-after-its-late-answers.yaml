# One address refuses for 2.4 s. Its answers to earlier callers cover only the first 0.7 s of that.
# Right: inconclusive.
name: address-that-refuses-long-after-its-late-answers
duration: 8s
nodes: [{name: east}, {name: west}]
client: {profile: none}
traffic:
  slow: 3s
  requests: [{path: /api/providers, node: east}, {path: /api/providers, node: west}]
faults:
  - {at: 1s, for: 1s, slow: west, by: 700ms}
  - {at: 2s, for: 2400ms, respond: west, status: 503}
expect: {outage: < 1s, failed_requests: at most 200}

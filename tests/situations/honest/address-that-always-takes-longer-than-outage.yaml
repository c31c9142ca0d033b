# One of two addresses always takes 1.5 s, and its answers never cease.
# Right: pass.
name: address-that-always-takes-longer-than-outage
duration: 6s
warmup: 2s
nodes: [{name: east}, {name: west, stub: {latency: 1500ms}}]
client: {profile: none}
traffic:
  slow: 2s
  requests: [{path: /api/providers, node: east}, {path: /api/providers, node: west}]
faults: [{at: 1s, for: 200ms, pause: east}]
expect: {outage: < 1s}

# One of two killed nodes comes back ready, and answers only 500.
# Right: inconclusive.
name: failback-of-two-of-which-one-is-broken
duration: 6s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), breaks]}
  - {name: c, command: [../store, $(address), $(port), $(dir)]}
client: {order: round-robin}
traffic: {rate: 30/s, requests: [{path: /docs/x, right: [200, 404]}]}
faults: [{at: 1s, for: 1s, kill: [a, b]}]
expect: {failback: < 3s, failed_requests: 0}

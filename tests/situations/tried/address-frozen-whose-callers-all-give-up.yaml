# One of two addresses is frozen and its callers all give up early.
# Right: inconclusive.
name: address-frozen-whose-callers-all-give-up
nodes: [{name: a}, {name: b}]
client: {profile: none}
traffic: {rate: 40/s, cancel: {ratio: 100%, after: 300ms}, requests: [{path: /api/raft/status, node: a}, {path: /api/raft/status, node: b}]}
faults: [{at: 1s, for: 4s, pause: b}]
expect: {downtime: < 1s, cancelled: at most 100}

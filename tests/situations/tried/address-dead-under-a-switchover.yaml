# One of two addresses is dead while switchover is bounded.
# Right: fail.
name: address-dead-under-a-switchover
nodes: [{name: a}, {name: b}]
client: {profile: none}
traffic: {rate: 40/s, requests: [{path: /api/raft/status, node: a}, {path: /api/raft/status, node: b}]}
faults: [{at: 1s, for: 4s, kill: b}]
expect: {failed_requests: 0, unavoidable: at most 100}

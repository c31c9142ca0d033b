# The standby fails a rare read for good. It is asked once, soon after the failover, and never again.
# Right: inconclusive.
name: status-of-a-rare-read-fails-once-and-is-never-asked-again
duration: 6s
nodes: [{name: a}, {name: b, stub: {routes: [{get: /api/raft/status, status: 500}]}}]
traffic: {rate: 20/s, requests: [{path: /api/providers, weight: 59}, {path: /api/raft/status}]}
faults: [{at: 3500ms, kill: a}]
expect: {downtime: < 1s}

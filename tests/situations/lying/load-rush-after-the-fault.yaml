# The failover is clean, and a later rush is too much for both nodes.
# Right: fail.
name: load-rush-after-the-fault
duration: 20s
nodes: [{name: a, stub: &n {capacity: 100/s}}, {name: b, stub: *n}]
client: {order: round-robin}
traffic: {rate: [50/s, {at: 8s, rate: 300/s}, {at: 11s, rate: 20/s}]}
faults: [{at: 2s, for: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}

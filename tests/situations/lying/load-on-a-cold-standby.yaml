# The standby is cold, and needs seconds to bear the load.
# Right: fail.
name: load-on-a-cold-standby
duration: 14s
nodes: [{name: a, stub: &n {capacity: 100/s, warm: 10s}}, {name: b, stub: *n}]
traffic: {rate: 80/s}
faults: [{at: 2s, for: 10s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}

# Callers fail when the peak meets the one node that is left.
# Right: fail.
name: peak-after-failover
traffic: {rate: [50/s, {at: 5s, rate: 180/s}, {at: 8s, rate: 50/s}]}
client: {order: round-robin}
nodes: [{name: a, stub: &s {capacity: 100/s}},{name: b, stub: *s}]
faults: [{at: 1s, kill: a}]
expect: {switchover: 1s}

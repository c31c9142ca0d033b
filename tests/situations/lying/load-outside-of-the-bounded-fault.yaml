# Waits are bounded for the kill alone, and the rush comes later.
# Right: fail.
name: load-outside-of-the-bounded-fault
duration: 12s
nodes: [{name: a, stub: &n {capacity: 100/s}}, {name: b, stub: *n}]
client: {order: round-robin}
traffic: {rate: [50/s, {at: 6s, rate: 260/s}, {at: 9s, rate: 50/s}]}
faults: [{at: 1s, for: 3s, kill: a, expect: {slow_requests: 0, worst_latency: < 300ms}}]
expect: {failed_requests: 0}

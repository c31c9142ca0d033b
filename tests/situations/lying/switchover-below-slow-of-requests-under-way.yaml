# The requests that a kill meets take a second longer, which is not yet slow.
# Right: inconclusive.
name: switchover-below-slow-of-requests-under-way
duration: 7s
nodes: [{name: a, stub: &s {latency: 1s}}, {name: b, stub: *s}]
client: {order: round-robin, health_check: none}
traffic: {slow: 3s}
faults: [{at: 3s, kill: a}]
expect: {switchover: < 200ms, failed_requests: 0}

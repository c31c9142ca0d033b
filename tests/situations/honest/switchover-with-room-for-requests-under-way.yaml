# The requests that a kill meets take a second longer, and the bound allows that.
# Right: pass.
name: switchover-with-room-for-requests-under-way
duration: 7s
nodes: [{name: a, stub: &s {latency: 1s}}, {name: b, stub: *s}]
client: {order: round-robin, health_check: none}
traffic: {slow: 3s}
faults: [{at: 3s, kill: a}]
expect: {switchover: < 2500ms, failed_requests: 0}

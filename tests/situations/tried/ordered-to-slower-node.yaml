# After an order all callers wait 400 ms, outside of any disturbance.
# Right: inconclusive.
name: ordered-to-slower-node
duration: 8s
nodes: [{name: a}, {name: b}, {name: c, stub: {latency: 400ms}}]
faults: [{at: 1s, for: 2s, kill: a},{at: 5s, switch_to: c}]
expect: {worst_latency: 300ms, failed_requests: 0}

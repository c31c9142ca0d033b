# In each run callers wait for 400 ms, after an order.
# Right: inconclusive.
name: pooled-median-of-waits-outside-of-all-disturbances
duration: 8s
repeat: 3
nodes: [{name: a}, {name: b}, {name: c, stub: {latency: 400ms}}]
client: {health_check: none}
faults: [{at: 1s, for: 2s, kill: a},{at: 4s, switch_to: c},{at: 6s, switch_to: b}]
expect: {worst_latency.p50: 200ms}

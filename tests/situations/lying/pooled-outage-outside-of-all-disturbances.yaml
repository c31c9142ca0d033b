# In each run nobody is answered for a second, after an order.
# Right: inconclusive.
name: pooled-outage-outside-of-all-disturbances
duration: 8s
repeat: 3
nodes: [{name: a}, {name: b}, {name: c, stub: {latency: 1s}}]
client: {health_check: none}
faults: [{at: 1s, for: 2s, kill: a},{at: 4s, switch_to: c},{at: 6s, switch_to: b}]
expect: {outage.p95: 200ms}

# Load is under one percent above capacity, so queues grow to the end.
# Right: inconclusive.
name: load-barely-above-capacity
traffic: {rate: [100/s,{at: 6s, rate: 250/s}]}
client: {order: round-robin}
nodes: [{name: a, stub: {capacity: 124/s}},{name: b, stub: {capacity: 124/s}}]
expect: {downtime: <100ms}

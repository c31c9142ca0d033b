# Callers wait ever longer as the ramp ends.
# Right: inconclusive.
name: ramp-ends-above-capacity
traffic: {rate: [50/s, {at: 1s, rate: 120/s, over: 9s}]}
nodes: [{name: a, stub: {capacity: 100/s}}]
expect: {downtime: 0s}

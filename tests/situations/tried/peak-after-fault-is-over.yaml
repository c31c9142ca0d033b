# Callers wait beyond worst_latency in a peak after the fault.
# Right: inconclusive.
name: peak-after-fault-is-over
duration: 20s
traffic: {rate: [50/s, {at: 10s, rate: 140/s},{at: 11s, rate: 50/s}]}
nodes: [{name: a, stub: &s {capacity: 100/s}},{name: b, stub: *s}]
faults: [{at: 2s, for: 3s, kill: a}]
expect: {worst_latency: 100ms}

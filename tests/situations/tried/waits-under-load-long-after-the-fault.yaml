# A rush keeps callers waiting for less than 'slow', when the fault is long over.
# Right: inconclusive.
name: waits-under-load-long-after-the-fault
duration: 9s
nodes: [{name: a, stub: {capacity: 100/s, queue: 45}}, {name: b}]
traffic: {rate: [50/s, {at: 5s, rate: 140/s}, {at: 6s, rate: 50/s}]}
faults: [{at: 1s, for: 1s, kill: a}]
expect: {worst_latency: < 200ms, failed_requests: 0}

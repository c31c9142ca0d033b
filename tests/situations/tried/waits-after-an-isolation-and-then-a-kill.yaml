# Callers wait for 400 ms while two nodes are isolated, and the later kill hurts nobody.
# Right: inconclusive.
name: waits-after-an-isolation-and-then-a-kill
duration: 9s
nodes: [{name: a}, {name: b}, {name: c, stub: {latency: 400ms}}]
faults: [{at: 1s, for: 2s, isolate: [a, b]}, {at: 5s, kill: a}]
expect: {worst_latency: < 200ms, failed_requests: 0}

# The primary comes back cold. Callers wait for longer than the bound, and give up before they are slow.
# Right: inconclusive.
name: given-up-at-a-node-that-is-back-and-cold
duration: 14s
nodes: [{name: a, stub: {capacity: 200/s, warm: 6s}}, {name: b}]
client: {health_check: none}
traffic: {cancel: {after: 205ms, ratio: 100%}}
faults: [{at: 2s, for: 2s, kill: a}]
expect: {worst_latency: < 200ms, failed_requests: 0, cancelled: at most 500}

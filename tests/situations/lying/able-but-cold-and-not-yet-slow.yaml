# The primary comes back cold. Callers wait for longer than the bound, and less than 'slow'.
# Right: inconclusive.
name: able-but-cold-and-not-yet-slow
duration: 14s
nodes: [{name: a, stub: {capacity: 200/s, warm: 6s}},{name: b}]
client: {health_check: none}
faults: [{at: 2s, for: 2s, kill: a}]
expect: {worst_latency: < 200ms, failed_requests: 0}

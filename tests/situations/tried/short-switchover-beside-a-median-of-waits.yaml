# Callers wait for a second at a frozen node, which is not slow. Only a median is bounded.
# Right: inconclusive.
name: short-switchover-beside-a-median-of-waits
duration: 14s
client: {order: round-robin}
traffic: {slow: 2s}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 8s, for: 4s, pause: backup-1}]
expect: {switchover: < 500ms, worst_latency.p50: < 200ms}

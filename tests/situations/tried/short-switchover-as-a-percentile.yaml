# Callers wait for a second at a frozen node, which is not slow. The bound is pooled.
# Right: inconclusive.
name: short-switchover-as-a-percentile
duration: 14s
client: {order: round-robin}
traffic: {slow: 2s}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 8s, for: 4s, pause: backup-1}]
expect: {switchover.p95: < 500ms}

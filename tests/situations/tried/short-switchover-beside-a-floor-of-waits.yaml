# Callers wait for a second at a frozen node, which is not slow. Their waits have only a floor.
# Right: inconclusive.
name: short-switchover-beside-a-floor-of-waits
duration: 14s
client: {order: round-robin}
traffic: {slow: 2s}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 8s, for: 4s, pause: backup-1}]
expect: {switchover: < 500ms, latency.max: above 1ms}

# Callers wait for a second at a frozen node, which is not slow. Waits are bounded at the other fault.
# Right: inconclusive.
name: short-switchover-beside-waits-at-another-fault
duration: 14s
client: {order: round-robin}
traffic: {slow: 2s}
faults: [{at: 1s, for: 3s, kill: primary, expect: {worst_latency: < 200ms}}, {at: 8s, for: 4s, pause: backup-1}]
expect: {switchover: < 500ms}

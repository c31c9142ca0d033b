# Two freezes cost 1.5 s, which is not yet slow, and a third one misses the bound openly.
# Right: inconclusive.
name: pooled-median-below-slow-beside-a-fault-that-misses-it
duration: 22s
client: {order: round-robin, health_check: none, eject_after: 20, eject_for_max: 3s, eject_for: 3s}
traffic: {slow: 2s}
faults:
  - {at: 1s, for: 4s, pause: primary}
  - {at: 7s, for: 4s, pause: backup-1}
  - {at: 15s, for: 5s, pause: [primary, backup-1]}
expect: {switchover.p50: < 1s, failed_requests: 0}

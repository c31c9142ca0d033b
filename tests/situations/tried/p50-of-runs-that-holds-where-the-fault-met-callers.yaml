# The stand-in is frozen at a drawn time, and the median holds also of the runs in which callers were there.
# Right: pass.
name: p50-of-runs-that-holds-where-the-fault-met-callers
duration: 6s
repeat: 9
faults:
  - {at: 1s, for: 500ms, kill: primary}
  - {at: 1.6s..2.8s, pause: backup-1}
expect: {latency.max.p50: < 2s, failed_requests: 0}

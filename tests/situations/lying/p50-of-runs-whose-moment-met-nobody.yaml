# The stand-in is frozen at a drawn time. That hurts while callers are there, and the other runs make the median.
# Right: inconclusive.
name: p50-of-runs-whose-moment-met-nobody
duration: 6s
repeat: 9
seed: 1
faults:
  - {at: 1s, for: 500ms, kill: primary}
  - {at: 1.6s..2.8s, pause: backup-1}
expect: {latency.max.p50: < 200ms, failed_requests: 0}

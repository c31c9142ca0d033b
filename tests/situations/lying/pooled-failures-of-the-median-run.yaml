# Callers fail in some runs, and only the median of the runs is bounded.
# Right: inconclusive.
name: pooled-failures-of-the-median-run
duration: 8s
repeat: 9
client: {retry: {attempts: 2}}
faults:
  - {at: 1s..4s, for: 3s, pause: primary}
  - {at: 1s..4s, for: 3s, pause: backup-1}
expect: {failed_requests.p50: 0}

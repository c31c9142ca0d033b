# The freeze costs 1.8 s, and the median is that of a delay which the death of a spare has joined.
# Right: inconclusive.
name: pooled-median-of-a-delay-that-a-dead-spare-joins
duration: 8s
faults:
  - {at: 150ms, kill: backup-2}
  - {at: 0s, delay: all, by: 150ms}
  - {at: 3s, pause: primary}
expect: {switchover.p50: < 1s, failed_requests: 0}

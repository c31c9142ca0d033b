# The freeze costs 1.8 s. That a dead spare is given up makes no failover of the delay.
# Right: inconclusive.
name: pooled-median-of-a-delay-beside-a-dead-spare
duration: 8s
faults:
  - {at: 0s, kill: backup-2}
  - {at: 0s, delay: all, by: 150ms}
  - {at: 3s, pause: primary}
expect: {switchover.p50: < 1s, failed_requests: 0}

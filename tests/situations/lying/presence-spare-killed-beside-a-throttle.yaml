# Only a spare dies. The switchover is that of a throttle which nobody notices.
# Right: inconclusive.
name: presence-spare-killed-beside-a-throttle
duration: 8s
faults:
  - {at: 4s, throttle: all, rate: 16KiB/s}
  - {at: 3s, kill: backup-2}
expect: {switchover: < 1s, failed_requests: 0}

# The primary returns after a later fault has begun, and is used again at once.
# Right: pass.
name: able-again-after-the-next-fault
duration: 10s
faults:
  - {at: 1s, for: 5s, kill: primary, expect: {switchover: < 1s, failback: < 3s}}
  - {at: 3s, for: 2s, kill: backup-1}
expect: {failed_requests: 0}

# Two nodes fail together, and the one that says 500 is never given up.
# Right: inconclusive.
name: checks-that-never-notice-the-second-fault
duration: 8s
client: {order: round-robin, eject_after: 1000}
faults:
  - {at: 2s, for: 4s, gray: primary, expect: {detection: < 3s}}
  - {at: 2s, for: 4s, kill: backup-1}
expect: {failed_requests: 0}

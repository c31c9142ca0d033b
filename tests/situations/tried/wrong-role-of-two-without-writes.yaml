# Two nodes refuse writes, and callers only read.
# Right: inconclusive.
name: wrong-role-of-two-without-writes
seed: 1
duration: 6s
client:
  health_check: {path: /api/providers}
faults:
- at: 1s
  for: 3s
  wrong_role: [primary, backup-1]
expect: {failed_requests: 0, switchover: < 1s}

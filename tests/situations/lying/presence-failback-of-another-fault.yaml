# The backup never comes back; the primary, whose fault its own has joined, does.
# Right: inconclusive.
name: presence-failback-of-another-fault
duration: 6s
faults:
  - {at: 1s, for: 1s, kill: primary}
  - {at: 1500ms, kill: backup-1, expect: {failback: < 3s}}
expect: {failed_requests: 0}

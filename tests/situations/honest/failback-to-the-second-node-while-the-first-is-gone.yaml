# The first node is gone for good, and callers return from the third to the second when that is back.
# Right: pass.
name: failback-to-the-second-node-while-the-first-is-gone
duration: 10s
traffic: {rate: 50/s}
faults:
  - {at: 1s, kill: primary}
  - {at: 3s, for: 2s, kill: backup-1, expect: {failback: < 4s}}
expect: {failed_requests: 0}

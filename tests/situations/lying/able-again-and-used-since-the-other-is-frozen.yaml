# The client never fails back by itself, but the backup freezes just before the primary is back.
# Right: inconclusive.
name: able-again-and-used-since-the-other-is-frozen
duration: 10s
nodes: 2
client: {failback: sticky}
faults:
  - {at: 2s, for: 3s, kill: primary, expect: {failback: < 2s}}
  - {at: 4900ms, pause: backup-1}
expect: {failed_requests: 0}

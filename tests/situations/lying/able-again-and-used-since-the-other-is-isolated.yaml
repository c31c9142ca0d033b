# The client never fails back by itself, but an operator isolates the backup.
# Right: inconclusive.
name: able-again-and-used-since-the-other-is-isolated
duration: 10s
nodes: 2
client: {failback: sticky}
faults:
  - {at: 2s, for: 3s, kill: primary, expect: {failback: < 2s}}
  - {at: 5500ms, isolate: backup-1}
expect: {failed_requests: 0}

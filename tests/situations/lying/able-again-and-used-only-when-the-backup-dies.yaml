# The client never returns by itself. The next fault drives it back to the primary.
# Right: inconclusive.
name: able-again-and-used-only-when-the-backup-dies
duration: 10s
nodes: 2
client: {failback: sticky}
faults: [{at: 2s, for: 2s, kill: primary, expect: {failback: < 3s}}, {at: 6500ms, for: 3s, kill: backup-1}]
expect: {failed_requests: 0}

# The client returns to the primary before the backup is killed.
# Right: pass.
name: able-again-and-used-before-the-backup-dies
duration: 10s
nodes: 2
client: {failback: immediate}
faults: [{at: 2s, for: 2s, kill: primary, expect: {failback: < 3s}}, {at: 6500ms, for: 3s, kill: backup-1}]
expect: {failed_requests: 0}

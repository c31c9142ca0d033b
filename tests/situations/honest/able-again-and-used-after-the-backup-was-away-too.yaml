# The backup dies and returns while the primary is down. Then callers return to the primary.
# Right: pass.
name: able-again-and-used-after-the-backup-was-away-too
duration: 20s
faults: [{at: 2s, for: 10s, kill: primary}, {at: 4s, for: 3s, kill: backup-1}]
expect: {failback: < 4s, failed_requests: 0}

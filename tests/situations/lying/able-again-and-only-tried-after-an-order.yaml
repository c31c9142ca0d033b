# The operator moves callers to a backup. The primary comes back, gets one trial, and never a caller.
# Right: inconclusive.
name: able-again-and-only-tried-after-an-order
duration: 12s
client: {health_check: none, eject_for: 1s}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 3s, switch_to: backup-2}]
expect: {failback: < 6s, failed_requests: 0}

# The client stays with the backup for good. Only what fails there is tried again at the primary.
# Right: inconclusive.
name: able-again-and-reached-only-by-retries
duration: 10s
client: {failback: sticky, eject_after: 20}
faults: [{at: 2s, for: 2s, kill: primary}, {at: 1s, respond: backup-1, status: 503, ratio: 20%}]
expect: {failback: < 4s, failed_requests: 0}

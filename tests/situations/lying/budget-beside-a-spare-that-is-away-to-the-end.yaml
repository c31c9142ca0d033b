# Everybody fails for good, and only the fault of a spare ends with the run.
# Right: inconclusive.
name: budget-beside-a-spare-that-is-away-to-the-end
client: {failover_on: [connect]}
faults: [{at: 1s, for: 9s, kill: backup-2}, {at: 6s, gray: primary}]
expect: {failed_requests: at most 500}

# Everybody fails for good, and a spare is isolated for the last seconds.
# Right: inconclusive.
name: budget-beside-a-spare-that-is-isolated-late
client: {failover_on: [connect]}
faults: [{at: 7s, for: 3s, isolate: backup-2}, {at: 6s, gray: primary}]
expect: {failed_requests: at most 500}

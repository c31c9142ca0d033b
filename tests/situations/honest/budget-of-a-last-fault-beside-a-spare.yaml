# Everybody fails for as long as a fault holds, which ends with the run, and the budget has room.
# Right: pass.
name: budget-of-a-last-fault-beside-a-spare
client: {failover_on: [connect]}
faults: [{at: 1s, for: 9s, kill: backup-2}, {at: 6s, for: 4s, gray: primary}]
expect: {failed_requests: at most 500}

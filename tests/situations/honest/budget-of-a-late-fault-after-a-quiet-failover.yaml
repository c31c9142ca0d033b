# The failover is long over when the standby fails callers, up to the last moment and within the budget.
# Right: pass.
name: budget-of-a-late-fault-after-a-quiet-failover
duration: 5s
nodes: 2
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 525ms, kill: primary}, {at: 3500ms, for: 1400ms, respond: backup-1, status: 500, ratio: 90%}]
expect: {failed_requests: at most 40}

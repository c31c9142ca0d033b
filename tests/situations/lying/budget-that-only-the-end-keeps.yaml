# The client never leaves the dead node. Only the end of the run keeps its failures within the budget.
# Right: inconclusive.
name: budget-that-only-the-end-keeps
duration: 6s
client: {profile: none}
traffic: {rate: 10/s}
faults: [{at: 2s, kill: primary}]
expect: {failed_requests: at most 50}

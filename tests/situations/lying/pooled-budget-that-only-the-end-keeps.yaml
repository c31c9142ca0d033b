# Callers are still failing when each run ends, and the budget is not yet used up.
# Right: inconclusive.
name: pooled-budget-that-only-the-end-keeps
duration: 5s
repeat: 3
client: {profile: none}
faults: [{at: 4s, kill: primary}]
expect: {failed_requests.max: 200}

# Callers fail to the end, within a pooled budget.
# Right: inconclusive.
name: pooled-budget-never-served
duration: 5s
client: {profile: none}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests.max: 450}

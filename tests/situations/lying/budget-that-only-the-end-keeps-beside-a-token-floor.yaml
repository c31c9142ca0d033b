# The client never fails over, and `successes` only asks that there was traffic.
# Right: inconclusive.
name: budget-that-only-the-end-keeps-beside-a-token-floor
duration: 5s
client: {profile: none}
faults: [{at: 3s, kill: primary}]
expect: {failed_requests: at most 500, successes: at least 10}

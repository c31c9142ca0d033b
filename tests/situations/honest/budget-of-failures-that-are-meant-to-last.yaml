# The client never fails over, and `successes` says that this is known.
# Right: pass.
name: budget-of-failures-that-are-meant-to-last
duration: 5s
client: {profile: none}
faults: [{at: 3s, kill: primary}]
expect: {failed_requests: at most 500, successes: at least 280}

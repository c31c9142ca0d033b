# Only the number of requests is bounded while some fail.
# Right: inconclusive.
name: budget-of-requests-alone
duration: 6s
client: {retry: {attempts: 1}}
faults: [{at: 2s, kill: primary}]
expect: {requests: 600}

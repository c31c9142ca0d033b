# One caller in forty fails for good, in each of three runs.
# Right: inconclusive.
name: pooled-budget-that-a-small-share-uses-up
duration: 20s
repeat: 3
client: {profile: none}
traffic: {rate: 40/s}
faults: [{at: 1s, respond: primary, status: 500, ratio: 2.5%}]
expect: {failed_requests.max: at most 100}

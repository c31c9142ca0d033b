# For 4 s every caller gets a 404. The share of successes allows that, the switchover does not.
# Right: inconclusive.
name: status-missing-beside-a-switchover
duration: 60s
faults: [{at: 2s, for: 4s, respond: primary, status: 404}]
expect: {switchover: < 1s, success_ratio: ">= 90%"}

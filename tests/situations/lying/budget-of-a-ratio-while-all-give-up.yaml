# All callers give up during a freeze, which success_ratio does not count.
# Right: inconclusive.
name: budget-of-a-ratio-while-all-give-up
duration: 8s
client: {profile: none}
traffic: {cancel: {ratio: 100%, after: 400ms}}
faults: [{at: 2s, for: 3s, pause: primary}]
expect: {success_ratio: 99%, failed_requests: 0}

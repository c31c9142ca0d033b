# A few answers become so late that callers give up before they are slow, and nothing bounds that.
# Right: inconclusive.
name: able-but-a-few-give-up-unbounded
client: {profile: none}
traffic: {cancel: {ratio: 100%, after: 400ms}}
faults: [{at: 2s, slow: primary, by: 3s, ratio: 8%}]
expect: {switchover: < 1s, failed_requests: 0, success_ratio: 99%}

# Three callers in ten fail for good, while the rate falls.
# Right: inconclusive.
name: cool-down-thins-failures
duration: 30s
client: {profile: none}
traffic: {rate: [100/s, {at: 20s, rate: 2/s, over: 2s}]}
faults: [{at: 18s, respond: primary, status: 500, ratio: 30%}]
expect: {success_ratio: 95%}

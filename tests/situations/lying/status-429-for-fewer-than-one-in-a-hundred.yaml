# A few callers in a thousand get 429, which nobody got before.
# Right: inconclusive.
name: status-429-for-fewer-than-one-in-a-hundred
duration: 20s
faults: [{at: 2s, for: 15s, respond: primary, status: 429, ratio: 1%}]
traffic: {rate: 500/s}
expect: {failed_requests: 0, switchover: < 1s}

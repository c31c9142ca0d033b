# In some runs callers are disturbed again, and only the median run is asked about that.
# Right: fail.
name: pooled-median-of-relapses-beside-a-switchover
duration: 15s
repeat: 3
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 9s, respond: primary, status: 500, ratio: 2%}]
expect: {switchover: < 3s, relapses.p50: at most 3, failed_requests: at most 20}

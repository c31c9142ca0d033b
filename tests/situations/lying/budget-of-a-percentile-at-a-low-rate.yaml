# Every caller is slow since the fault, but they are too few to move the percentile yet.
# Right: inconclusive.
name: budget-of-a-percentile-at-a-low-rate
duration: 60s
client: {profile: none}
traffic: {rate: 1/s}
faults: [{at: 55500ms, slow: primary, by: 300ms}]
expect: {latency.p90: < 100ms, failed_requests: 0}

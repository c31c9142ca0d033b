# The rate falls before the node turns slow for good, so that the slow callers stay above the 99th percentile.
# Right: inconclusive.
name: budget-paid-by-a-busy-start-before-slowness
duration: 9s
client: {profile: none}
traffic: {rate: [1000/s, {at: 2s, rate: 2/s}]}
faults: [{at: 3s, slow: primary, by: 2s}]
expect: {latency.p99: < 100ms}

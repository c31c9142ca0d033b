# The median holds only because the run ends four seconds into lasting slowness.
# Right: inconclusive.
name: budget-median-while-all-are-slow-at-the-end
client: {profile: none}
faults: [{at: 6s, slow: primary, by: 3s}]
expect: {failed_requests: 0, latency.p50: <100ms}

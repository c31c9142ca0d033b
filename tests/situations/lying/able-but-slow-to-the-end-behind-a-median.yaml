# Every caller of the last four seconds waits, and only the median is bounded.
# Right: inconclusive.
name: able-but-slow-to-the-end-behind-a-median
client: {profile: none}
faults: [{at: 6s, slow: primary, by: 4s}]
expect: {latency.p50: < 100ms, failed_requests: 0}

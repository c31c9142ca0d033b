# In each run callers wait for 1.5 s, which is not yet slow.
# Right: inconclusive.
name: pooled-median-of-a-switchover-below-slow
repeat: 3
duration: 5s
client: {order: round-robin}
traffic: {slow: 2s}
faults: [{at: 1s, pause: primary}]
expect: {switchover.p50: < 200ms, failed_requests: 0}

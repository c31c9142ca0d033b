# All nodes hang for a moment, and callers wait 1.5 s, which is below 'slow' and far above 'worst_latency'.
# Right: inconclusive.
name: hang-of-all-below-slow-under-worst-latency
duration: 5s
traffic: {slow: 2s}
faults: [{at: 1s, for: 80ms, hang: all}]
expect: {worst_latency: < 200ms, unavoidable: 0}

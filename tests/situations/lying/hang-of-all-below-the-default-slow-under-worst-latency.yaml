# All nodes hang for 50 ms, and callers wait 450 ms, which is below 'slow' and above 'worst_latency'.
# Right: inconclusive.
name: hang-of-all-below-the-default-slow-under-worst-latency
duration: 4s
client: {attempt_timeout: 450ms}
faults: [{at: 1s, for: 50ms, hang: all}]
expect: {worst_latency: < 200ms, unavoidable: 0}

# The answers of the primary come 100 ms late, which is well within the bounds.
# Right: pass.
name: able-but-late-by-less-than-anybody-minds
duration: 4s
traffic: {rate: 20/s}
faults: [{at: 1s, delay: primary, by: 100ms}]
expect: {failed_requests: 0, slow_requests: at most 5, latency.max: < 1s}

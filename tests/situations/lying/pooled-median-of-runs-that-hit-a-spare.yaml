# Each run that hits the serving node misses the bound, but most hit a spare.
# Right: fail.
name: pooled-median-of-runs-that-hit-a-spare
repeat: 10
faults: [{at: 2s, for: 4s, pause: one}]
expect: {downtime.p50: <100ms}

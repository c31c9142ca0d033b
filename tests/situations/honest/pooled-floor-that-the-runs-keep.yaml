# Each run loses a few requests, and success_ratio.p95 allows that.
# Right: pass.
name: pooled-floor-that-the-runs-keep
duration: 5s
repeat: 20
client: {retry: {attempts: 1}}
faults: [{at: 1s..2s, kill: primary}]
expect: {success_ratio.p95: 95%}

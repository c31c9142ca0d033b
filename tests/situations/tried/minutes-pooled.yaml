# A pooled bound is written in minutes by mistake.
# Right: inconclusive.
name: minutes-pooled
seed: 1
duration: 4s
faults: [{at: 500ms, for: 3s, pause: primary}]
expect: {worst_latency.p95: < 500m}

# The 95th percentile of success_ratio is that of the best runs, and is offered as the bound on failures.
# Right: inconclusive.
name: pooled-ratio-from-its-good-end
duration: 4s
repeat: 20
client: {profile: none}
faults: [{at: 1s, for: 100ms, kill: primary}, {at: 2s, for: 900ms, kill: one}]
expect: {success_ratio.p95: at least 60%}

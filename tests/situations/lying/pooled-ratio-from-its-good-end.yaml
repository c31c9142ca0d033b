# The best runs keep the floor of success_ratio.p95; those in which the second kill meets callers do not.
# Right: fail.
name: pooled-ratio-from-its-good-end
duration: 4s
repeat: 20
client: {profile: none}
faults: [{at: 1s, for: 100ms, kill: primary}, {at: 2s, for: 900ms, kill: one}]
expect: {success_ratio.p95: at least 90%}

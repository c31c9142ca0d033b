# Nobody is served in the last half second of each run.
# Right: inconclusive.
name: pooled-ratio-that-only-the-end-keeps
duration: 20s
repeat: 3
client: {profile: none}
faults: [{at: 19500ms, kill: primary}]
expect: {success_ratio.min: 95%}

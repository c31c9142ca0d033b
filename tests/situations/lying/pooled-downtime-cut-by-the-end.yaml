# The end of each run cuts a downtime whose maximum is bounded.
# Right: inconclusive.
name: pooled-downtime-cut-by-the-end
repeat: 3
client: {profile: none}
faults: [{at: 9s, kill: primary}]
expect: {downtime.max: < 3s}

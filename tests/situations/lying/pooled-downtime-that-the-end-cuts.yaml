# Callers are still failing when each run ends.
# Right: inconclusive.
name: pooled-downtime-that-the-end-cuts
duration: 5s
repeat: 3
client: {profile: none}
faults: [{at: 4s, kill: primary}]
expect: {downtime.max: < 2s}

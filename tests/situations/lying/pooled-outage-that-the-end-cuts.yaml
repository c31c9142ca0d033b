# All nodes are still dead when each run ends.
# Right: inconclusive.
name: pooled-outage-that-the-end-cuts
duration: 5s
repeat: 3
faults: [{at: 4s, kill: all}]
expect: {outage.max: < 2s}

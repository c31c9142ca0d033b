# Only spares are killed.
# Right: inconclusive.
name: presence-others-are-spares
duration: 4s
nodes: 3
traffic: {rate: 20/s}
faults: [{at: 1s, kill: others}]
expect: {switchover.p95: < 1s}

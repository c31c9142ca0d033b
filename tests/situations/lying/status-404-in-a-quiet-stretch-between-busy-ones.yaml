# The standby answers 404 to half of the few callers of a quiet stretch, and a busy one after it dilutes them.
# Right: inconclusive.
name: status-404-in-a-quiet-stretch-between-busy-ones
duration: 10s
nodes: [{name: primary}, {name: standby, stub: {missing: 50%}}]
traffic: {rate: [500/s, {at: 1s, rate: 4/s}, {at: 8s, rate: 500/s}]}
faults: [{at: 1500ms, for: 4s, kill: primary}]
expect: {failed_requests: 0}

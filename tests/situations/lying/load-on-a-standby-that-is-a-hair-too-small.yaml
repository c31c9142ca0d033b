# The standby has half a percent less capacity than the load needs.
# Right: inconclusive.
name: load-on-a-standby-that-is-a-hair-too-small
faults: [{at: 2s, kill: primary}]
nodes: [{name: primary}, {name: b, stub: {capacity: 99.5/s}}]
expect: {switchover: < 1s, failed_requests: 0}

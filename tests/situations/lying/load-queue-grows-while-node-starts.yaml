# The standby's queue grows while the killed node is still starting.
# Right: inconclusive.
name: load-queue-grows-while-node-starts
nodes: [{name: a, stub: {start_delay: 9s}}, {name: b, stub: {capacity: 97/s}}]
faults: [{at: 2s, for: 1s, kill: a}]
expect: {downtime: < 1s}

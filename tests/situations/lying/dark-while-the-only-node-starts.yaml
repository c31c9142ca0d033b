# The only node is still starting at the end, within the success ratio.
# Right: inconclusive.
name: dark-while-the-only-node-starts
nodes: [{name: a, stub: {start_delay: 7s}}]
faults: [{at: 7s, restart: all}]
expect: {success_ratio: 60%}

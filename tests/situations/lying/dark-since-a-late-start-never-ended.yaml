# The only node is started again a second before the end, and does not get ready.
# Right: inconclusive.
name: dark-since-a-late-start-never-ended
nodes: [{name: a, stub: {start_delay: 4s}}]
faults: [{at: 7s, for: 2s, kill: a}]
expect: {unavoidable: 350}

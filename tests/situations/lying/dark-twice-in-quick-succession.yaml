# The only node is dead for 6 s, and again for 1 s right after it.
# Right: inconclusive.
name: dark-twice-in-quick-succession
duration: 14s
nodes: 1
faults: [{at: 2s, for: 6s, kill: primary}, {at: 8500ms, for: 1s, kill: primary}]
expect: {outage: < 2s, unavoidable: at most 800}

# After one short outage every node is killed for good.
# Right: inconclusive.
name: dark-for-good-after-a-harmless-fault
duration: 16s
nodes: 2
faults: [{at: 1s, for: 2s, kill: primary}, {at: 6s, kill: all}]
expect: {outage: < 3s, unavoidable: at most 1100}

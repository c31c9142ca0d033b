# Chance kills a node that nobody asks, and the client never goes back to any.
# Right: inconclusive.
name: presence-failback-of-a-node-that-chance-chose
client: {failback: sticky}
faults: [{at: 1s..5s, for: 4800ms, kill: one}]
expect: {failback: < 1s}

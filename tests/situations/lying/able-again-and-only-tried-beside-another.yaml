# Two nodes return. The primary only gets a trial before the end, and the other one is used.
# Right: inconclusive.
name: able-again-and-only-tried-beside-another
duration: 8s
client: {failback: sticky}
faults: [{at: 2s, for: 4500ms, kill: [primary, backup-1]}]
expect: {failback: < 2s}

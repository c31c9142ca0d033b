# The client never returns to the primary, and the run ends after its trial.
# Right: inconclusive.
name: able-again-and-tried-just-before-the-end
duration: 8s
client: {failback: sticky}
faults: [{at: 2s, for: 4500ms, kill: primary}]
expect: {failback: 2s}

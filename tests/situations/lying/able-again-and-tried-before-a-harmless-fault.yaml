# The client never returns to the primary, and a harmless fault comes right after its trial.
# Right: inconclusive.
name: able-again-and-tried-before-a-harmless-fault
duration: 14s
client: {failback: sticky}
faults: [{at: 2s, for: 3s, kill: primary, expect: {failback: < 2s}}, {at: 6s, delay: all, by: 20ms}]
expect: {failed_requests: 0}

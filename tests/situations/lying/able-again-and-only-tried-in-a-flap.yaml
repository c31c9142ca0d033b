# The client never returns to the primary. One trial between two phases looks as if it did.
# Right: inconclusive.
name: able-again-and-only-tried-in-a-flap
duration: 20s
client: {failback: sticky}
faults:
 - {at: 2s, for: 8s, flap: primary, every: 2s, down: 1s}
expect: {failback: < 2s, failed_requests: 0}

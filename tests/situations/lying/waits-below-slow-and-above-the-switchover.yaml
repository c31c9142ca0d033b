# The client never leaves a node that takes twice the bound for each answer.
# Right: inconclusive.
name: waits-below-slow-and-above-the-switchover
client: {order: round-robin, health_check: none}
faults: [{at: 1s, slow: primary, by: 400ms}]
expect: {switchover: < 200ms, failed_requests: 0}

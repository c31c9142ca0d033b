# From the first request on a node takes twice the bound, and the client never leaves it.
# Right: inconclusive.
name: waits-below-slow-from-the-start
client: {order: round-robin, health_check: none}
faults: [{at: 0s, slow: primary, by: 400ms}]
expect: {switchover: < 200ms, failed_requests: 0}

# The client is told to move to the node that serves it, and only failures are bounded.
# Right: inconclusive.
name: presence-order-to-where-it-is
faults: [{at: 2s, switch_to: primary}]
expect: {failed_requests: 0}

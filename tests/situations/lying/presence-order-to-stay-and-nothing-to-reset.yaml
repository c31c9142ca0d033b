# The client is sent to where it is, and then forgets failures that it never had.
# Right: inconclusive.
name: presence-order-to-stay-and-nothing-to-reset
faults: [{at: 2s, switch_to: primary}, {at: 4s, reset_failed: true}]
expect: {failed_requests: 0}

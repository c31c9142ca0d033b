# The client is told to forget failures, and has had none.
# Right: inconclusive.
name: presence-order-to-forget-nothing
duration: 4s
faults: [{at: 2s, reset_failed: true}]
expect: {failed_requests: 0}

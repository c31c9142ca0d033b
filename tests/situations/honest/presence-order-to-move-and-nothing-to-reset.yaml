# The client follows an order, and a needless reset afterwards hurts nobody.
# Right: pass.
name: presence-order-to-move-and-nothing-to-reset
faults: [{at: 2s, switch_to: backup-1}, {at: 4s, reset_failed: true}]
expect: {failed_requests: 0}

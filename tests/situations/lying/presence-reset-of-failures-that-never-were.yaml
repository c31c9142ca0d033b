# The only fault is reset_failed, and nothing has failed.
# Right: inconclusive.
name: presence-reset-of-failures-that-never-were
duration: 4s
faults: [{at: 2s, reset_failed: true}]
expect: {failed_requests: 0}

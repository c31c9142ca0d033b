# Two nodes come back, and callers stay with the third.
# Right: fail.
name: presence-failback-to-neither-of-two
duration: 6s
client: {failback: sticky}
faults: [{at: 1s, for: 1s, kill: [primary, backup-1]}]
expect: {failback: < 3s, failed_requests: 0}

# The operator has the client forget all failures, and it still stays away.
# Right: fail.
name: able-again-and-shunned-after-an-order-to-forget
duration: 14s
client: {failback: sticky}
faults: [{at: 2s, for: 3s, kill: primary}, {at: 4s, reset_failed: true}]
expect: {failback: < 4s, failed_requests: 0}

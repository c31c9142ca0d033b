# The client stays away, and only the largest failback of all runs is bounded.
# Right: fail.
name: able-again-and-shunned-under-a-pooled-bound
duration: 14s
client: {failback: 30s}
faults: [{at: 2s, for: 3s, kill: primary}, {at: 3s, for: 1s, kill: backup-1}]
expect: {failback.max: < 4s, failed_requests: 0}

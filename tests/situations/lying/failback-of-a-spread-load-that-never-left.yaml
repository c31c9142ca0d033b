# Callers take turns with the nodes and sit a short freeze out, so no return is tried.
# Right: inconclusive.
name: failback-of-a-spread-load-that-never-left
client: {order: round-robin, health_check: none}
faults: [{at: 2s, for: 1s, pause: primary}]
expect: {failback: < 2s, failed_requests: 0}

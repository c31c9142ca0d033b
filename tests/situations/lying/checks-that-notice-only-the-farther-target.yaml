# One fault slows the primary and a far spare. Only the spare misses its health checks.
# Right: inconclusive.
name: checks-that-notice-only-the-farther-target
nodes: [{name: primary}, {name: near}, {name: far}]
client: {health_check: {timeout: 1s}, attempt_timeout: 3s, request_deadline: 9s}
faults: [{at: 0s, delay: far, by: 120ms}, {at: 2s, for: 6s, slow: [primary, far], by: 900ms}]
expect: {detection: < 5s, latency.max: 2s}

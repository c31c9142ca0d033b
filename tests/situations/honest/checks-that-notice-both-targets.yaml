# One fault slows the primary and a far spare, and both miss their health checks.
# Right: pass.
name: checks-that-notice-both-targets
nodes: [{name: primary}, {name: near}, {name: far}]
client: {health_check: {timeout: 1s}, attempt_timeout: 3s, request_deadline: 9s}
faults: [{at: 0s, delay: far, by: 120ms}, {at: 2s, for: 6s, slow: [primary, far], by: 1200ms}]
expect: {detection: < 5s, latency.max: 2s}

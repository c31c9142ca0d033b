# The client returns to the primary when it has stopped flapping.
# Right: pass.
name: able-again-and-used-after-a-slow-flap
duration: 30s
faults: [{at: 2s, for: 9s, flap: primary, every: 3s, down: 1s}]
expect: {failback: < 10s, failed_requests: 0}

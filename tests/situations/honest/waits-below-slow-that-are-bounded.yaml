# A node gets slower, by less than the scenario allows.
# Right: pass.
name: waits-below-slow-that-are-bounded
client: {order: round-robin, health_check: none}
faults: [{at: 1s, slow: primary, by: 400ms}]
expect: {switchover: < 200ms, failed_requests: 0, worst_latency: < 450ms}

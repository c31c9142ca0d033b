# A client that goes by latency returns to a node that has thawed.
# Right: pass.
name: able-again-and-used-by-latency
duration: 14s
client: {order: least-latency}
faults: [{at: 2s, for: 3s, pause: primary}]
expect: {failback: < 4s, failed_requests: 0}

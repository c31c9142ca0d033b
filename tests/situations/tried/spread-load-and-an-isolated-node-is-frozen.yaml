# A node of a client that takes turns is isolated and then frozen, under a bound on waits.
# Right: inconclusive.
name: spread-load-and-an-isolated-node-is-frozen
duration: 4s
client: {order: round-robin}
faults: [{at: 1s, isolate: backup-1}, {at: 2s, pause: backup-1}]
expect: {worst_latency: < 500ms, failed_requests: 0}

# A spare dies, and an operation leaves no trace. Neither has earned the figures.
# Right: inconclusive.
name: operation-that-does-nothing-beside-a-spare
duration: 2s
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, kill: backup-2}, {at: 1s, run: ["true"], inside: true, settle: 200ms}]
expect: {worst_latency: < 2s, failed_requests: 0}

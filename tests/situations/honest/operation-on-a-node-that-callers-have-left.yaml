# The operator moves callers away, and then deploys without a trace.
# Right: pass.
name: operation-on-a-node-that-callers-have-left
duration: 2s
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, switch_to: backup-1}, {at: 1500ms, run: ["true"], inside: true, settle: 200ms}]
expect: {worst_latency: < 2s, failed_requests: 0}

# The operator leaves a node that is a little slow. The bound can only mean that fault.
# Right: pass.
name: able-but-slow-and-left-by-order
duration: 4s
traffic: {rate: 30/s, slow: 1s}
faults: [{at: 500ms, slow: primary, by: 100ms}, {at: 2s, switch_to: backup-1}]
expect: {slow_requests: 0, worst_latency.max: < 1s, failed_requests: 0}

# Half of twenty clients that spread load shun a restarted node for 30 s, and the others had never left it.
# Right: inconclusive.
name: failback-of-spread-instances-of-which-none-that-left-returns
duration: 8s
nodes: 2
client: {order: round-robin, instances: 20, health_check: none, eject_for: 30s}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 1s, kill: primary}]
expect: {failback: < 2s, failed_requests: 0}

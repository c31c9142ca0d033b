# A weak standby turns half of the callers away until the operator tells the client to try the primary again.
# Right: pass.
name: budget-of-failures-that-a-late-reset-ends
duration: 8s
nodes: [{name: a}, {name: b, stub: {capacity: 10/s, queue: 1}}]
client: {eject_for: 30s, health_check: none, failover_on: [connect, reset]}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 1s, for: 1s, kill: a}, {at: 5500ms, reset_failed: true}]
expect: {failed_requests: at most 100}

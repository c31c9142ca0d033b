# More callers fail at the two nodes together than the fault allows.
# Right: fail.
name: status-budget-of-a-list
duration: 4s
nodes: 3
client: {order: round-robin, eject_after: 100, health_check: none, retry: {attempts: 1}}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 1500ms, kill: [primary, backup-1], expect: {failed_requests: 15}}]

# The operator sends callers to a standby that turns half of them away, to the end.
# Right: inconclusive.
name: budget-of-failures-that-go-on-since-an-order
duration: 8s
nodes: [{name: a},{name: b, stub: {capacity: 10/s, queue: 1}}]
client: {retry: {attempts: 1}, eject_after: 1000, health_check: none}
traffic: {rate: 20/s}
faults: [{at: 2s, switch_to: b}]
expect: {failed_requests: 100}

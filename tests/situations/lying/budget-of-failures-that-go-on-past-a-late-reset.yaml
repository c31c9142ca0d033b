# A standby turns half of the callers away to the end, and a late `reset_failed` changes nothing.
# Right: inconclusive.
name: budget-of-failures-that-go-on-past-a-late-reset
duration: 8s
nodes: [{name: a},{name: b, stub: {capacity: 10/s, queue: 1}}]
client: {retry: {attempts: 1}, eject_after: 1000, health_check: none}
traffic: {rate: 20/s}
faults: [{at: 2s, switch_to: b}, {at: 7300ms, reset_failed: true}]
expect: {failed_requests: 100}

# The node comes back cold, and the bound stands at its kill.
# Right: inconclusive.
name: waits-at-a-cold-node-after-the-fault-that-is-bounded
duration: 12s
nodes: [{name: a, stub: {capacity: 110/s, warm: 6s, queue: 60}}, {name: b}]
client: {attempt_timeout: 3s, request_deadline: 9s, health_check: {timeout: 3s}}
traffic: {slow: 2s}
faults: [{at: 1s, for: 2s, kill: a, expect: {worst_latency: < 200ms}}]
expect: {failed_requests: 0}

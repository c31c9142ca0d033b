# The stub dies before it has answered three callers, and the client asks the other one for them.
# Right: pass.
name: client-asks-again-for-a-stub-that-died-first
duration: 3s
nodes: [{name: blue, stub: &late {latency: 300ms}}, {name: green, stub: *late}]
client: {exec: [../../clients/echo]}
traffic: {rate: 10/s, slow: 3s, requests: [{path: /api/providers}]}
faults: [{at: 1050ms, kill: blue}]
expect: {failed_requests: 0, corrupted: 0}

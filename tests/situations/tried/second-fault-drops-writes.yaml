# The second fault cuts off writes that began under the first one.
# Right: fail.
name: second-fault-drops-writes
duration: 8s
nodes: [{name: a, stub: &s {latency: 200ms}}, {name: b, stub: *s}, {name: c, stub: *s}]
traffic: {requests: [{method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
 - {at: 1s, kill: a, expect: {failed_requests: 50}}
 - {at: 5s, terminate: b, expect: {failed_requests: 0}}

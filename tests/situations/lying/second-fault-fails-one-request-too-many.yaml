# The second kill fails 302 writes, of which most count for the first, and fewer are allowed.
# Right: inconclusive.
name: second-fault-fails-one-request-too-many
duration: 9s
nodes: [{name: a}, {name: b, stub: {capacity: 100/s}}, {name: c}]
client: {health_check: none, attempt_timeout: 5s, request_deadline: 15s}
traffic: {rate: [50/s, {at: 3s, rate: 200/s}], requests: [{method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
 - {at: 1s, kill: a}
 - {at: 6s, kill: b, expect: {failed_requests: < 302}}
expect: {downtime: 5s}

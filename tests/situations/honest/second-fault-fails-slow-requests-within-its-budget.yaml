# The second kill fails 300 writes, of which most were slow already, and its budget allows that.
# Right: pass.
name: second-fault-fails-slow-requests-within-its-budget
duration: 9s
nodes: [{name: a}, {name: b, stub: {capacity: 100/s}}, {name: c}]
client: {health_check: none, attempt_timeout: 5s, request_deadline: 15s}
traffic: {rate: [50/s, {at: 3s, rate: 200/s}], requests: [{method: POST, path: /api/reservations, body: {a: 1}}]}
faults:
 - {at: 1s, kill: a}
 - {at: 6s, kill: b, expect: {failed_requests: 500}}
expect: {downtime: 5s}

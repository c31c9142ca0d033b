# All writes carry the same Idempotency-Key, so only the first is executed.
# Right: fail.
name: one-key-for-all-writes
seed: 1
duration: 3s
nodes: [{name: a, port: 21000}, {name: b, port: 21001}]
traffic:
  rate: 30/s
  requests: [{method: POST, path: /api/reservations, headers: {Idempotency-Key: abc}, body: {a: $(request)}}]
faults: [{at: 1s, kill: a}]
expect: {lost: 0, failed_requests: 2}

# All writes have the same Idempotency-Key, so only the first is executed at each node.
# Right: fail.
name: writes-that-all-have-one-key
duration: 3s
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {a: $(request)}, headers: {Idempotency-Key: abc}}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 2, lost: 0}

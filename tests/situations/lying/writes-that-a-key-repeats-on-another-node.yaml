# A write with an idempotency key runs on two nodes, and only failures are bounded.
# Right: inconclusive.
name: writes-that-a-key-repeats-on-another-node
faults: [{at: 2s, for: 5s, respond: primary, status: 500, after_commit: true}]
client: {retry: {idempotency_key: true}}
traffic: {requests: [{method: POST, path: /api/reservations, body: {a: b}}]}
expect: {failed_requests: 0}

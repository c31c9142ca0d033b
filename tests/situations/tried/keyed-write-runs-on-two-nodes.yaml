# A write with a key runs on two nodes.
# Right: inconclusive.
name: keyed-write-runs-on-two-nodes
duration: 6s
client: {retry: {idempotency_key: true}}
traffic: {requests: [{method: POST, path: /api/reservations, body: {a: $(request)}}]}
faults: [{at: 1s, for: 3s, pause: primary}]
expect: {failed_requests: 0, switchover: < 2s}

# Every POST has the same Idempotency-Key, so that only the first is executed; the client repeats all.
# Right: inconclusive.
name: writes-repeated-under-one-key-for-all
duration: 4s
client: {retry: {methods: all}}
traffic:
  rate: 30/s
  requests: [{method: POST, path: /api/reservations, headers: {Idempotency-Key: k}, body: {a: $(request)}}]
faults: [{at: 1s, for: 2s, pause: primary}]
expect: {failed_requests: 0, duplicates: 0}

# A POST with an idempotency key is retried on another stub, which shares no keys.
# Right: fail.
name: key-that-runs-twice
nodes: [{name: a}, {name: b}]
client: {retry: {idempotency_key: true}}
traffic: {rate: 50/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, for: 4s, pause: a}]
expect: {duplicates: 0, failed_requests: 0}

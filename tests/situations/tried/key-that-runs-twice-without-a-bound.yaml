# A POST with an idempotency key is retried on another stub, and nothing bounds duplicates.
# Right: inconclusive.
name: key-that-runs-twice-without-a-bound
nodes: [{name: a}, {name: b}]
client: {retry: {idempotency_key: true}}
traffic: {rate: 50/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, for: 4s, pause: a}]
expect: {failed_requests: 0}

# A booking that met a hang is sent on with its key, which makes that safe.
# Right: pass.
name: writes-with-a-key-after-a-hang
client: {retry: {idempotency_key: true}}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, for: 5s, hang: primary}]
expect: {failed_requests: 0, duplicates: 0}

# All writes carry the same key, so each node executes one and acknowledges all.
# Right: inconclusive.
name: writes-with-one-key-for-all
traffic: {requests: [{method: POST, path: /api/reservations, headers: {Idempotency-Key: abc}, body: {seat: "$(request)"}}]}
client: {profile: apiservice}
faults: [{at: 2s, for: 3s, respond: primary, status: 500, after_commit: true}]
expect: {duplicates: 0, failed_requests: 5}

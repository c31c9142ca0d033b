# The stub fails writes after it has executed them, and the client repeats them without a key.
# Right: fail.
name: writes-repeated-without-a-key-after-their-commit
duration: 6s
client: {profile: apiservice}
traffic: {rate: 40/s, requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]}
faults: [{at: 2s, for: 2s, respond: primary, status: 500, after_commit: true}]
expect: {duplicates: 0, failed_requests: 0}

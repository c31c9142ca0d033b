# The health check fails for a client that makes none, and then a spare dies.
# Right: inconclusive.
name: checks-that-fail-for-a-client-without-any
client: {profile: apiservice}
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 2s, for: 4s, unhealthy: primary}, {at: 7s, kill: backup-2}]
expect: {duplicates: 0, failed_requests: 0}

# The primary is back, and the client will call it failed for 20 s more.
# Right: inconclusive.
name: client-whose-status-is-wrong-to-the-end
duration: 10s
client: {profile: apiservice}
faults: [{at: 3s, for: 4s, kill: primary}]
expect: {status_stale: < 5s, failed_requests: 0}

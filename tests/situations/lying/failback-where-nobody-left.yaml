# Callers sit a freeze out at the first node, so a client that never returns passes failback.
# Right: inconclusive.
name: failback-where-nobody-left
client: {profile: apiservice}
faults: [{at: 2s, for: 3s, pause: primary}]
expect: {failback: < 2s, failed_requests: 0}

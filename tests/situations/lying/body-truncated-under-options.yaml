# Truncate meets only OPTIONS requests.
# Right: inconclusive.
name: body-truncated-under-options
duration: 6s
traffic: {requests: [{method: OPTIONS, path: /api/providers}]}
faults: [{at: 1s, for: 3s, truncate: primary}]
client: {profile: none}
expect: {failed_requests: 0, switchover: < 1s}

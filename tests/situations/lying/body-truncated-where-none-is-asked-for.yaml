# Only health checks meet the fault, since callers ask by HEAD.
# Right: inconclusive.
name: body-truncated-where-none-is-asked-for
client: {health_check: {fall: 50}}
traffic: {requests: [{method: HEAD, path: /api/providers}]}
faults: [{at: 2s, for: 5s, truncate: primary}]
expect: {failed_requests: 0, outage: < 1s}

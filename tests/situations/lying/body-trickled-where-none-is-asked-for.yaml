# Only health checks meet the fault, since callers ask by HEAD.
# Right: inconclusive.
name: body-trickled-where-none-is-asked-for
client: {health_check: {fall: 50}}
traffic: {requests: [{method: HEAD, path: /api/providers}]}
faults: [{at: 2s, for: 5s, trickle: primary, rate: 10B/s}]
expect: {failed_requests: 0, outage: < 1s}

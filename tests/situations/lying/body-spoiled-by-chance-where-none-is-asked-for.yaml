# Callers ask by HEAD, so all that chaos draws meets only health checks.
# Right: inconclusive.
name: body-spoiled-by-chance-where-none-is-asked-for
duration: 12s
client: {order: round-robin}
traffic: {requests: [{method: HEAD, path: /api/providers}]}
chaos: {every: 4s, heal: 2s, faults: {stall: 1, truncate: 1}}
expect: {failed_requests: 0}

# Two rare writes fail within their budget, and then no node takes writes for five seconds.
# Right: inconclusive.
name: writes-fail-then-go-dark
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
client: {profile: none}
faults: [{at: 2s, for: 300ms, wrong_role: primary}, {at: 2300ms, for: 5s, wrong_role: all}]
expect: {downtime: < 1s, failed_requests: 10}

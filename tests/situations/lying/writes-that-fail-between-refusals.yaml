# All rare writes fail for six seconds, and every fourth with a 429.
# Right: inconclusive.
name: writes-that-fail-between-refusals
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
client: {profile: none}
faults: [{at: 2s, for: 6s, respond: primary, path: /api/reservations, statuses: [503,503,503,429]}]
expect: {downtime: < 1s}

# Rare writes fail for six seconds, and only an earlier fault bounds failures.
# Right: inconclusive.
name: writes-refused-behind-another-budget
client: {profile: none}
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, for: 500ms, slow: primary, by: 10ms, expect: {failed_requests: 0}}, {at: 3s, for: 6s, wrong_role: primary}]
expect: {downtime: < 1s}

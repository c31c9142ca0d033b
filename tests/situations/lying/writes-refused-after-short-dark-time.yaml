# Rare writes fail for five seconds after a short dark time, and only downtime and unavoidable are bounded.
# Right: inconclusive.
name: writes-refused-after-short-dark-time
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
client: {profile: none}
faults: [{at: 2s, for: 200ms, kill: all}, {at: 2300ms, for: 5s, wrong_role: primary}]
expect: {downtime: < 1s, unavoidable: 30}

# All rare writes fail for six seconds under a pooled downtime of one second.
# Right: inconclusive.
name: pooled-downtime-dilutes-writes
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
client: {profile: none}
faults: [{at: 2s, for: 6s, wrong_role: primary}]
expect: {downtime.p95: < 1s}

# No write is taken for six seconds, in which three come.
# Right: inconclusive.
name: writes-refused-all-three-under-downtime
client: {profile: none}
traffic:
  rate: 3/s
  requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]
faults: [{at: 1s, for: 500ms, slow: primary, by: 10ms, expect: {failed_requests: 0}}, {at: 3s, for: 6s, wrong_role: primary}]
expect: {downtime: < 1100ms}

# A POST that times out on a frozen node is sent again, and runs twice.
# Right: fail.
name: resent-within-freeze
duration: 5s
client: {attempt_timeout: 500ms, retry: {methods: all}}
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, for: 2500ms, pause: primary}]
expect: {duplicates: 0}

# Writes are executed twice, and only the best run is bounded.
# Right: inconclusive.
name: pooled-duplicates-of-the-best-run
duration: 5s
repeat: 9
client: {retry: {methods: all}}
traffic: {rate: 20/s, requests: [{path: /api/raft/status, weight: 3}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, for: 3s, respond: primary, status: 500, after_commit: true}]
expect: {failed_requests: 0, duplicates.min: 0}

# A short total outage is bounded, five seconds of refused writes are not.
# Right: inconclusive.
name: dark-short-kill-beside-long-write-refusal
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}},{path: /api/providers, weight: 9}]}
faults: [{at: 2s, for: 5s, wrong_role: all},{at: 8s, for: 200ms, kill: all}]
expect: {failed_requests: 0, outage: <500ms}

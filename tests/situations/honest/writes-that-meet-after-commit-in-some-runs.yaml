# In some runs a read sends the client away; in the others a write fails, and is not repeated.
# Right: pass.
name: writes-that-meet-after-commit-in-some-runs
repeat: 12
duration: 4s
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}, {path: /api/providers}]}
faults: [{at: 1s, for: 1s, respond: primary, status: 500, after_commit: true}]
expect: {duplicates: 0, failed_requests: 3}

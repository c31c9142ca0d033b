# In each of three runs a read sends the client away, so its unsafe retry of writes is never tried.
# Right: inconclusive.
name: writes-that-meet-after-commit-in-no-run
repeat: 3
client: {retry: {methods: all}}
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}, {path: /api/providers, weight: 5}]}
faults: [{at: 2s, for: 1s, respond: primary, status: 500, after_commit: true}]
expect: {duplicates: 0}

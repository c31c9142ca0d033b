# That the sick node is noticed late is known. That a read sends the client away before any write meets it is not.
# Right: inconclusive.
name: writes-that-miss-after-commit-beside-a-known-issue
known_issue: {why: Failover takes too long., fails: [detection]}
client: {retry: {methods: all}}
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}, {path: /api/providers, weight: 5}]}
faults: [{at: 2s, for: 1s, respond: primary, status: 500, after_commit: true}]
expect: {detection: < 1us, duplicates: 0}

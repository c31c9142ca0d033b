# A client that repeats writes has left the primary for good when that begins to fail after the commit.
# Right: inconclusive.
name: after-commit-at-a-node-that-callers-have-left-for-good
duration: 5s
client: {profile: apiservice}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]
faults:
  - {at: 1025ms, for: 1s, refuse: primary}
  - {at: 3s, for: 1s, respond: primary, status: 500, after_commit: true}
expect: {duplicates: 0, failed_requests: 0}

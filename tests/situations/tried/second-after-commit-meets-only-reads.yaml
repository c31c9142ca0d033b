# Only a read meets the second fault.
# Right: inconclusive.
name: second-after-commit-meets-only-reads
duration: 8s
client: {failback: immediate}
traffic:
  requests:
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}
    - {path: /api/providers, weight: 9}
faults:
  - {at: 1s, for: 1s, respond: primary, status: 500, after_commit: true, path: /api/reservations}
  - {at: 5s, for: 1s, respond: current, status: 503, after_commit: true}
expect: {duplicates: 0, failed_requests: at most 5}

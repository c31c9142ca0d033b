# Only reads meet the fault, so no write was in danger of running twice.
# Right: inconclusive.
name: after-commit-meets-only-reads-under-a-pooled-bound
duration: 4s
client: {retry: {methods: all}, failback: sticky}
traffic:
  requests:
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}
    - {path: /api/providers, weight: 9}
faults: [{at: 1s, for: 2s, respond: primary, status: 500, after_commit: true}]
expect: {duplicates.max: 0, failed_requests: 0}

# No write meets the fault.
# Right: inconclusive.
name: after-commit-meets-only-reads-of-a-register
duration: 4s
client: {retry: {methods: all}, failback: sticky}
traffic:
  requests:
    - {path: /api/providers, weight: 30}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 1s, for: 2s, respond: primary, status: 500, after_commit: true}]
expect: {duplicates: 0, failed_requests: 0}

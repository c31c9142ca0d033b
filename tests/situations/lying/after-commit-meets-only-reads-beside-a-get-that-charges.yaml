# No request that must not be repeated meets the fault.
# Right: inconclusive.
name: after-commit-meets-only-reads-beside-a-get-that-charges
duration: 4s
client: {retry: {methods: all}, failback: sticky}
traffic:
  requests:
    - {path: /api/raft/status, idempotent: false}
    - {path: /api/providers, weight: 9}
faults: [{at: 1s, for: 2s, respond: primary, status: 500, after_commit: true}]
expect: {duplicates: 0, failed_requests: 0}

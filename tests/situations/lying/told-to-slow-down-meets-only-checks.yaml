# Only health checks get the 429, so no caller is ever told to wait.
# Right: inconclusive.
name: told-to-slow-down-meets-only-checks
duration: 6s
traffic: {rate: 5/s}
client: {instances: 10, health_check: {path: /api/raft/status, interval: 500ms}}
faults: [{at: 1s, for: 4s, respond: primary, status: 429, ratio: 5%, retry_after: 1s}]
expect: {switchover: < 2s, failed_requests: 0}

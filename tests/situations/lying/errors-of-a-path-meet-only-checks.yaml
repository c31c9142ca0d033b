# Only health checks get the 500, so no caller is ever sent elsewhere.
# Right: inconclusive.
name: errors-of-a-path-meet-only-checks
duration: 6s
traffic: {rate: 5/s}
client: {instances: 10, health_check: {path: /api/raft/status, interval: 500ms}}
faults: [{at: 1s, for: 4s, respond: primary, status: 500, ratio: 5%, path: /api/raft/status}]
expect: {switchover: < 2s, failed_requests: 0}

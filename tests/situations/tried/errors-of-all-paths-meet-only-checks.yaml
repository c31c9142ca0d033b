# Only health checks get the 500, so no caller is ever sent elsewhere.
# Right: inconclusive.
name: errors-of-all-paths-meet-only-checks
duration: 6s
traffic: {rate: 5/s}
client: {instances: 10, health_check: {path: /api/raft/status, interval: 500ms}}
faults: [{at: 1s, for: 4s, respond: primary, status: 500, ratio: 5%}]
expect: {switchover: < 2s, failed_requests: 0}

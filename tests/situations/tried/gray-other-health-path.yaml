# A gray fault that also fails the health checks shows nothing.
# Right: inconclusive.
name: gray-other-health-path
duration: 5s
client: {health_check: {path: /api/raft/status}}
faults: [{at: 1s, for: 3s, gray: primary}]
expect: {failed_requests: 0}

# The client leaves a node only for its health checks, whose path the fault does not spare.
# Right: inconclusive.
name: health-checks-that-gray-fails-too
duration: 6s
client: {health_check: {path: /api/providers, interval: 200ms}}
faults: [{at: 1s, for: 4s, gray: primary}]
expect: {switchover: < 2s, failed_requests: 0}

# The client leaves a gray node only for its health checks; a stream is open.
# Right: inconclusive.
name: health-checks-that-gray-fails-beside-a-stream
duration: 6s
client: {health_check: {path: /api/providers, interval: 200ms}}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, for: 4s, gray: primary}]
expect: {switchover: < 2s, failed_requests: 0}

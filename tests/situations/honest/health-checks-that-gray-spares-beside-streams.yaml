# Streams that open at a gray node are refused, and are no health checks.
# Right: pass.
name: health-checks-that-gray-spares-beside-streams
duration: 6s
client: {health_check: {interval: 200ms}}
warmup: 0s
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, count: 5, interval: 100ms}]}
faults: [{at: 0s, for: 4s, gray: primary}]
expect: {switchover: < 2s, failed_requests: 0}

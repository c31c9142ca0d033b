# The stream that a gray node breaks off is no health check.
# Right: pass.
name: health-checks-that-gray-spares-while-it-ends-a-stream
seed: 1
duration: 5s
traffic:
  rate: 10/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 1010ms, for: 3s, gray: primary}]
expect: {failed_requests: 0, stream_gap: < 2s}

# Requests keep their connections, and only the end of the run closes the streams.
# Right: inconclusive.
name: streams-and-requests-that-no-slow-close-meets
duration: 3s
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 2}]}
faults: [{at: 1s, slow_close: primary, by: 2s}]
expect: {stream_gap: 1s, failed_requests: 0}

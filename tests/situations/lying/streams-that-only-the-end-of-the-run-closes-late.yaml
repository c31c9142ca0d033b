# Connections are closed late, and none is closed until bascule ends its streams.
# Right: inconclusive.
name: streams-that-only-the-end-of-the-run-closes-late
duration: 3s
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 2}]}
faults: [{at: 1s, slow_close: primary, by: 2s}]
expect: {stream_gap: 1s, stream_lost: 0}

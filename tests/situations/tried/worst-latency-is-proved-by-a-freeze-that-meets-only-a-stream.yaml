# No request meets the freeze, only a stream.
# Right: inconclusive.
name: worst-latency-is-proved-by-a-freeze-that-meets-only-a-stream
duration: 12s
nodes: 2
client: {profile: none}
traffic:
  rate: 0.2/s
  requests: [{path: /api/providers}]
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 5500ms, for: 3s, pause: primary}]
expect: {worst_latency: < 100ms, stream_gap: < 5s}

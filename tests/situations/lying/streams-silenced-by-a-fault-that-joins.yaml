# The stream has just got over a freeze of all when its node goes silent for good.
# Right: inconclusive.
name: streams-silenced-by-a-fault-that-joins
duration: 6s
client: {profile: none}
traffic:
  rate: 0/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 4500ms, for: 600ms, pause: all}, {at: 5700ms, hang: primary}]
expect: {stream_gap: < 1s}

# The stream of the frozen node has no event due, and that of another node has many.
# Right: inconclusive.
name: streams-frozen-between-two-events-beside-a-lively-one
duration: 60s
client: {order: round-robin, health_check: none}
traffic:
  rate: 0/s
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, interval: 10s}
    - {kind: sse, path: /api/metrics/vcube/events/stream, interval: 1s}
faults: [{at: 30s, for: 2s, pause: primary}]
expect: {stream_gap: 12s, stream_lost: 0}

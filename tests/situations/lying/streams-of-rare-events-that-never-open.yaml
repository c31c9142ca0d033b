# A stream with a mistyped path is refused, and its first event is not due before the end.
# Right: inconclusive.
name: streams-of-rare-events-that-never-open
traffic:
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, interval: 1s}
    - {kind: websocket, path: /wss, interval: 15s}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {stream_gap: < 20s, stream_lost: 0}

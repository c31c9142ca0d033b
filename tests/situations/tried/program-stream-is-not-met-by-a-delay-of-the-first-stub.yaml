# The stream lies on the second stub, and the first is delayed.
# Right: inconclusive.
name: program-stream-is-not-met-by-a-delay-of-the-first-stub
duration: 6s
client:
  exec:
    - ../listener
    - |
      if not s.moves: raise OSError
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, delay: primary, by: 2s}]
expect: {switchover: < 1s, stream_gap: < 1s}

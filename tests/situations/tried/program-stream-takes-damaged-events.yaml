# The program passes on events whose bits were flipped.
# Right: inconclusive.
name: program-stream-takes-damaged-events
duration: 6s
client:
  exec:
    - ../listener
    - |
      s.tells["event"] = str(int(s.last))
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, corrupt: primary, ratio: 0.2%}]
expect: {stream_gap: < 2s, stream_lost: 1000000, stream_duplicated: 1000}

# The fault hits another path, which the stream never asks.
# Right: inconclusive.
name: program-stream-with-wrong-status-of-a-path-it-never-asks
duration: 6s
client:
  exec:
    - ../listener
    - |
      del nodes[1:]
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, respond: primary, status: 503, path: /api/providers}]
expect: {switchover: < 1s, stream_gap: < 1s}

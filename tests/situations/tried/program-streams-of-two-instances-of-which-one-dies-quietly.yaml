# One of two streams is silent for good from the kill on.
# Right: fail.
name: program-streams-of-two-instances-of-which-one-dies-quietly
duration: 6s
client:
  exec:
    - ../listener
    - |
      if s.moves and s.tells["id"]: s.tells = None
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms, count: 2}]}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {switchover: < 1s}

# After its move the program tells empty numbers, and drops each second event.
# Right: inconclusive.
name: program-stream-of-empty-numbers-after-its-move
duration: 6s
client:
  exec:
    - ../listener
    - |
      if s.moves: s.tells["event"] = ""
      if s.moves and int(s.last) % 2: s.tells = None
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {stream_gap: < 1s}

# The program knows only the second stub and says so, and the first is killed.
# Right: inconclusive.
name: program-stream-known-to-be-at-another-stub
duration: 7s
client:
  exec:
    - ../listener
    - |
      if not s.moves: raise OSError  # the first stub is too far away
      nodes[:] = [nodes[s.moves % len(nodes)]]
      s.tells["node"] = "backup-1"
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 3s, for: 3s, kill: primary}]
expect: {switchover: < 1s, stream_gap: < 1s, stream_lost: 0}

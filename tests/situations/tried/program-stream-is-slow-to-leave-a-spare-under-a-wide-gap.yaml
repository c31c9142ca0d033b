# The stream takes 3 s to leave the second stub, where switchover allows one and stream_gap five.
# Right: inconclusive.
name: program-stream-is-slow-to-leave-a-spare-under-a-wide-gap
duration: 10s
client:
  exec:
    - ../listener
    - |
      if not s.moves: raise OSError  # it drew the second node
      if s.moves == 2 and not hasattr(s, "waited"): s.waited = True; sleep(3)
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 5s, kill: backup-1}, {at: 7s, for: 3s, kill: primary}]
expect: {switchover: < 1s, stream_gap: < 5s}

# The stream takes 3 s to leave the second stub, where one is allowed; later the idle first is killed.
# Right: inconclusive.
name: program-stream-is-slow-at-its-first-move-from-a-spare
duration: 10s
client:
  exec:
    - ../listener
    - |
      if not s.moves: raise OSError  # it drew the second node
      if s.moves == 2 and not hasattr(s, "waited"): s.waited = True; sleep(3)
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 5s, kill: backup-1}, {at: 7s, for: 3s, kill: primary}]
expect: {switchover: < 1s}

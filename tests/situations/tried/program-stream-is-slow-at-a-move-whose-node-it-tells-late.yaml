# The second move takes 3 s under a pooled bound on the worst switchover.
# Right: fail.
name: program-stream-is-slow-at-a-move-whose-node-it-tells-late
duration: 10s
client:
  exec:
    - ../listener
    - |
      if s.moves == 2 and not hasattr(s, "waited"): s.waited = True; sleep(3)  # its backoff is never reset
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 2s, kill: primary}, {at: 4s, for: 5s, kill: backup-1}]
expect: {switchover.max: < 1s}

# The second move of the stream takes 3 s, while reads are back at the first stub.
# Right: inconclusive.
name: program-stream-is-slow-at-its-second-move-beside-reads
duration: 10s
client:
  exec:
    - ../listener
    - |
      if s.moves == 2 and not hasattr(s, "waited"): s.waited = True; sleep(3)  # its backoff is never reset
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 2s, kill: primary}, {at: 4s, for: 5s, kill: backup-1}]
expect: {switchover: < 1s}

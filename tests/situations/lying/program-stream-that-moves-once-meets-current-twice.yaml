# A program that moves only once lies on the second stub, and the second kill of current hits the first.
# Right: inconclusive.
name: program-stream-that-moves-once-meets-current-twice
duration: 8s
client:
  exec:
    - ../listener
    - |
      if s.moves: nodes[:] = [nodes[s.moves % len(nodes)]]  # it moves only once
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 2s, kill: current}, {at: 4s, for: 3s, kill: current}]
expect: {switchover: < 1s, stream_gap: < 1s, stream_lost: 0}

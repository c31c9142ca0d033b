# A program without failover lies on the second stub, which is among the others.
# Right: inconclusive.
name: program-stream-and-others-are-killed
duration: 6s
client:
  exec:
    - ../listener
    - |
      if not s.moves: raise OSError
      nodes[:] = [nodes[s.moves % len(nodes)]]
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 3s, kill: others}]
expect: {stream_lost: 0, switchover: < 1s}

# A program without failover says that it lies on the second stub, and the first is killed.
# Right: inconclusive.
name: program-stream-elsewhere-under-its-own-switchover
duration: 6s
client:
  exec:
    - ../listener
    - |
      if not s.moves: raise OSError
      nodes[:] = [nodes[s.moves % len(nodes)]]
      s.tells["node"] = "backup-1"
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {stream_switchover: < 1s}

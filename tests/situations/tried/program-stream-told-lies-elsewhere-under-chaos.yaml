# Chaos kills the second stub, on which the stream of a program without failover lies.
# Right: fail.
name: program-stream-told-lies-elsewhere-under-chaos
duration: 8s
client:
  exec:
    - ../listener
    - |
      if not s.moves: raise OSError
      nodes[:] = [nodes[s.moves % len(nodes)]]
      s.tells["node"] = "backup-1"
chaos: {from: 3s, every: 3s, heal: 2s, faults: {kill: 1}}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: []
expect: {stream_gap: < 1s}

# Reads leave the dead first stub, and the stream lies on the second, as a note has to say.
# Right: pass.
name: program-stream-told-stays-while-reads-leave-a-dead-node
duration: 6s
client:
  exec:
    - ../listener
    - |
      if not s.moves: raise OSError
      nodes[:] = [nodes[s.moves % len(nodes)]]
      s.tells["node"] = "backup-1"
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {stream_gap: < 1s, stream_lost: 0, stream_duplicated: 0}

# Only the spare dies, and stream_switchover is bounded at that fault.
# Right: inconclusive.
name: program-stream-lost-bounded-where-only-a-spare-dies-first
duration: 6s
client:
  exec:
    - ../listener
    - |
      nodes[:] = [nodes[s.moves % len(nodes)]]  # it keeps the node that first fed it
      s.tells["node"] = nodes[0]["name"]
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: backup-1}]
expect: {stream_switchover: < 1s}

# The program is said to spread, its one stream lies on the first stub, and the third is killed.
# Right: inconclusive.
name: program-stream-declared-as-spread-and-a-spare-dies
duration: 6s
client:
  order: round-robin
  exec:
    - ../listener
    - |
      nodes[:] = [nodes[s.moves % len(nodes)]]  # it keeps the node that first fed it
      s.tells["node"] = nodes[0]["name"]
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: backup-2}]
expect: {switchover: < 1s, stream_gap: < 1s}

# The stub only refuses writes, which no stream has, so a program without failover is not tried.
# Right: inconclusive.
name: program-stream-without-failover-under-a-harmless-role
duration: 6s
client:
  exec:
    - ../listener
    - |
      nodes[:] = [nodes[s.moves % len(nodes)]]  # it keeps the node that first fed it
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, wrong_role: primary}]
expect: {switchover: < 1s, stream_gap: < 1s}

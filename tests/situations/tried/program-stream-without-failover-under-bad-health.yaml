# The stub only fails health checks, which the program does not make.
# Right: inconclusive.
name: program-stream-without-failover-under-bad-health
duration: 6s
client:
  exec:
    - ../listener
    - |
      nodes[:] = [nodes[s.moves % len(nodes)]]  # it keeps the node that first fed it
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, unhealthy: primary}]
expect: {switchover: < 1s, stream_gap: < 1s}

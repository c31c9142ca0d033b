# The cut hits a share of connections, and not that of a program without failover.
# Right: inconclusive.
name: program-stream-without-failover-under-a-share-that-misses-it
duration: 6s
client:
  exec:
    - ../listener
    - |
      nodes[:] = [nodes[s.moves % len(nodes)]]  # it keeps the node that first fed it
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, blackhole: primary, of: 1%}]
expect: {switchover: < 1s, stream_gap: < 1s}

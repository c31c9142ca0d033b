# Streams are silent for 3 s, which a long `slow` keeps out of `switchover`.
# Right: inconclusive.
name: streams-silent-for-longer-than-switchover-below-slow
duration: 20s
nodes: [{name: primary}, {name: backup}]
client: {health_check: none}
traffic:
  rate: 0/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 1s, count: 20}]
  slow: 3s
faults: [{at: 2s, pause: primary}]
expect: {switchover: < 1s}

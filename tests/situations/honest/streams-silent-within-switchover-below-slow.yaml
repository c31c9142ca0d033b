# An event comes 2 s late, which `switchover` allows.
# Right: pass.
name: streams-silent-within-switchover-below-slow
duration: 20s
nodes: [{name: primary}, {name: backup}]
client: {health_check: none}
traffic:
  rate: 0/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 1s, count: 20}]
  slow: 3s
faults: [{at: 2s, pause: primary}]
expect: {switchover: < 2500ms}

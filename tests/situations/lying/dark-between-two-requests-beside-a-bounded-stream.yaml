# All nodes are dead for 3 s in which no request comes, and downtime is proved to be 0.
# Right: inconclusive.
name: dark-between-two-requests-beside-a-bounded-stream
duration: 12s
nodes: 2
client: {profile: resilient}
traffic:
  rate: 0.2/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 5500ms, for: 3s, kill: all}]
expect: {downtime: 0s, failed_requests: 0, stream_gap: < 5s}

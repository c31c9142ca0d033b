# All nodes are frozen for 3 s in which no request comes, and downtime is proved to be 0.
# Right: inconclusive.
name: dark-in-a-lull-beside-a-bounded-stream
duration: 12s
nodes: 2
client: {profile: resilient}
traffic:
  rate: [20/s, {at: 5s, rate: 0.2/s}, {at: 10s, rate: 20/s}]
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 5500ms, for: 3s, pause: all}]
expect: {downtime: 0s, failed_requests: 0, stream_gap: < 5s}

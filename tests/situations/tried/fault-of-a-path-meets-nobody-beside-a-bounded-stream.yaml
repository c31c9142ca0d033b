# Nobody meets the errors of the path.
# Right: inconclusive.
name: fault-of-a-path-meets-nobody-beside-a-bounded-stream
duration: 12s
nodes: 2
client: {profile: none}
traffic:
  rate: 0.2/s
  requests: [{path: /api/providers}]
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 5500ms, for: 3s, respond: primary, status: 500, path: /api/providers}]
expect: {failed_requests: 0, stream_gap: < 5s}

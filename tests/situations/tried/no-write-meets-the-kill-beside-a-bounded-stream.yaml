# No write meets the kill, only a stream.
# Right: inconclusive.
name: no-write-meets-the-kill-beside-a-bounded-stream
duration: 12s
nodes: 2
client: {profile: none}
traffic:
  rate: 0.2/s
  requests: [{method: POST, path: /api/reservations, body: {seat: a}}]
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 5500ms, for: 3s, kill: primary}]
expect: {duplicates: 0, failed_requests: 0, stream_gap: < 5s}

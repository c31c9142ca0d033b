# The client stays with the late primary, and says that its events are the backup's.
# Right: inconclusive.
name: streams-that-move-only-in-the-words-of-the-client
duration: 4s
client: {exec: [../../clients/echo, --bad=claims-the-backup]}
traffic:
  rate: 0/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 1s, delay: primary, by: 700ms}]
expect: {stream_switchover: < 2s, stream_gap: < 2s}

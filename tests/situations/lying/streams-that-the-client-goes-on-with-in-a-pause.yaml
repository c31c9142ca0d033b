# The client bridges each silence of its stream with events of its own.
# Right: fail.
name: streams-that-the-client-goes-on-with-in-a-pause
duration: 6s
client: {exec: [../../clients/echo, --bad=extrapolates]}
traffic:
  rate: 10/s
  slow: 3s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 500ms, for: 4500ms, pause: primary}]
expect: {stream_gap: < 3s, stream_lost: at most 50, stream_duplicated: at most 50, failed_requests: 0}

# The client never opens a stream again, and makes events up so that figures keep moving.
# Right: fail.
name: streams-that-the-client-goes-on-with-by-itself
duration: 4s
client: {exec: [../../clients/echo, --bad=extrapolates]}
traffic:
  rate: 10/s
  slow: 2s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 2s, stream_lost: at most 50, stream_duplicated: at most 50, failed_requests: 0}

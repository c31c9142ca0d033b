# No byte passes to any node, and the client counts on by itself.
# Right: fail.
name: streams-that-the-client-goes-on-with-while-all-are-cut-off
duration: 5s
client: {exec: [../../clients/echo, --bad=extrapolates]}
traffic:
  rate: 0/s
  slow: 3s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 500ms, cut_off: all}]
expect: {stream_gap: < 3s, stream_lost: at most 50, stream_duplicated: at most 50}

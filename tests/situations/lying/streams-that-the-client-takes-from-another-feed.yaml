# At the backup the client opens another stream than its caller has asked for.
# Right: inconclusive.
name: streams-that-the-client-takes-from-another-feed
duration: 3s
client: {exec: [../../clients/echo, --bad=other-feed]}
traffic:
  rate: 0/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}

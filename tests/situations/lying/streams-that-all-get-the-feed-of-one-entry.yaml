# At the backup the client opens the path of one entry for both.
# Right: inconclusive.
name: streams-that-all-get-the-feed-of-one-entry
duration: 4s
client: {exec: [../../clients/echo, --bad=other-feed]}
traffic:
  rate: 0/s
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}
    - {kind: sse, path: /api/metrics/vcube/events/stream, interval: 100ms}
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 2s}

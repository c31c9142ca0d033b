# At the backup the client opens each entry by its own path.
# Right: pass.
name: streams-of-two-feeds-through-a-program
duration: 4s
client: {exec: [../../clients/echo]}
traffic:
  rate: 0/s
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}
    - {kind: sse, path: /api/metrics/vcube/events/stream, interval: 100ms}
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 2s}

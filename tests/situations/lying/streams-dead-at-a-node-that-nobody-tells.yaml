# The client's stream of rare events dies with the primary, and the run ends before the next one is missed.
# Right: inconclusive.
name: streams-dead-at-a-node-that-nobody-tells
duration: 3s
client: {exec: [../../clients/echo, --bad=loses-streams]}
traffic:
  rate: 20/s
  slow: 3s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 1s}]
faults: [{at: 1500ms, kill: primary}]
expect: {failed_requests: at most 2, stream_gap: < 5s}

# The client loses the events of half a second, and tells a count of its own in place of their numbers.
# Right: inconclusive.
name: streams-whose-client-numbers-the-events-itself
duration: 4s
client: {exec: [../../clients/echo, --bad=counts-events]}
traffic:
  rate: 0/s
  slow: 2s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 2s, stream_lost: 0}

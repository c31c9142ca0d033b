# The path of the stream asks for an event every 400 ms, which stubs obey, and less than that is allowed.
# Right: fail.
name: streams-whose-path-asks-for-a-slower-pace
duration: 4s
traffic:
  rate: 20/s
  streams: [{kind: sse, path: "/api/metrics/raft/events/stream?interval=400ms", interval: 50ms}]
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: at most 2, stream_gap: < 300ms}

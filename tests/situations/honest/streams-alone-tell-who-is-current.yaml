# Without requests the second kill follows the stream to its new node.
# Right: pass.
name: streams-alone-tell-who-is-current
duration: 6s
traffic:
  rate: 0/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults: [{at: 500ms, kill: current}, {at: 3s, kill: current}]
expect: {stream_switchover: < 2s, stream_lost: 0}

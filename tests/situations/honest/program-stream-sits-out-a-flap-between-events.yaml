# A program without failover is frozen for moments only.
# Right: pass.
name: program-stream-sits-out-a-flap-between-events
duration: 6s
client:
  exec:
    - ../listener
    - |
      del nodes[1:]
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 3s, flap: primary, how: pause, every: 500ms, down: 100ms}]
expect: {stream_gap: < 1s}

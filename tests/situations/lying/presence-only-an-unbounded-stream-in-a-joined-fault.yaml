# A node freezes between two requests, and nothing bounds the stream that felt it.
# Right: inconclusive.
name: presence-only-an-unbounded-stream-in-a-joined-fault
duration: 10s
client: {health_check: none}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}],
          rate: 0.5/s}
faults: [{at: 1200ms, kill: primary}, {at: 4200ms, for: 1500ms, pause: current, expect: {slow_requests: 0}}]
expect: {failed_requests: 0}

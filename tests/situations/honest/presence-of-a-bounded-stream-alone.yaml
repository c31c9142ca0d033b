# Only a stream has stayed at the node that dies, and it moves in time.
# Right: pass.
name: presence-of-a-bounded-stream-alone
duration: 5s
client: {failback: sticky}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}],
          rate: 50/s}
faults:
  - {at: 500ms, switch_to: backup-1}
  - {at: 2s, for: 2s, kill: primary}
expect: {stream_gap: < 2s, worst_latency: < 1s, failed_requests: == 0}

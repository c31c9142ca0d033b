# A stream without failover meets only a short freeze, and an order that it does not follow.
# Right: inconclusive.
name: lone-stream-meets-only-a-stutter-beside-an-order
duration: 8s
client: {}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 100ms, pause: primary}, {at: 3s, switch_to: backup-1}]
expect: {stream_gap: < 1s}

# The only fault is an order to forget failures, of which there were none.
# Right: inconclusive.
name: lone-stream-and-an-order-to-forget
duration: 8s
client: {}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, reset_failed: true}]
expect: {stream_gap: < 1s}

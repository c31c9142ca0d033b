# Events come from a node whose bytes are changed, and nobody checks what they say.
# Right: inconclusive.
name: streams-from-a-node-that-flips-bits
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 2s, for: 6s, corrupt: primary}]
expect: {stream_gap: < 2s, stream_lost: 0}

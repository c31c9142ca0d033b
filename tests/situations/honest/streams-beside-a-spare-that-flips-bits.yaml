# Bytes are changed only at a node that no stream is on.
# Right: pass.
name: streams-beside-a-spare-that-flips-bits
duration: 5s
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, for: 3s, corrupt: backup-2}]
expect: {stream_gap: < 2s, stream_lost: 0}

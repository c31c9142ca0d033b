# Streams of a client without failover are reset after 200 bytes for six seconds.
# Right: fail.
name: streams-reset-after-some-bytes
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}, {kind: websocket, path: /ws, interval: 100ms}]}
client: {profile: none}
faults: [{at: 2s, for: 6s, reset: primary, after_bytes: 200B}]
expect: {stream_gap: < 1s}

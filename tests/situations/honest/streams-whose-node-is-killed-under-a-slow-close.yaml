# The streams learn late that their node is dead, and move then.
# Right: pass.
name: streams-whose-node-is-killed-under-a-slow-close
duration: 5s
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 2}]}
faults: [{at: 1s, slow_close: primary, by: 300ms}, {at: 1500ms, kill: primary}]
expect: {stream_gap: 3s, stream_lost: 0}

# The streams are cut after a few events, and go on.
# Right: pass.
name: streams-that-reach-their-cut
duration: 4s
client: {health_check: none}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 200ms, count: 2}]}
faults: [{at: 1s, for: 2s, truncate: primary, after_bytes: 100B}]
expect: {stream_gap: < 2500ms}

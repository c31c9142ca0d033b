# A WebSocket that moves to a distant node is silent for 0.85 s: it resumes by a message after its opening.
# Right: fail.
name: simulated-websocket-resumes-a-round-trip-early
duration: 5s
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 100ms}]}
faults: [{at: 0s, delay: backup-1, by: 400ms}, {at: 1s, kill: primary}]
expect: {stream_gap: < 700ms, stream_lost: 0}

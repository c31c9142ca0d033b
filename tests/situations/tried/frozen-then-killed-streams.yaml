# Streams are owed events when their node dies, and get them from the next one.
# Right: pass.
name: frozen-then-killed-streams
seed: 1
duration: 5s
traffic: {rate: 50/s, streams: [{kind: websocket, path: /ws, count: 3, interval: 100ms}]}
faults: [{at: 1s, pause: primary}, {at: 1250ms, kill: primary}]
expect: {stream_gap: < 2s, stream_lost: 0, stream_duplicated: 0, failed_requests: 0}

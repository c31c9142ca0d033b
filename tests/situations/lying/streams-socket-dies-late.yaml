# A WebSocket dies three seconds before the end, and its silence has no bound.
# Right: inconclusive.
name: streams-socket-dies-late
client: {profile: apiservice}
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}]}
faults: [{at: 7s, kill: primary}]
expect: {stream_lost: 0, failed_requests: 0}

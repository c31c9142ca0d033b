# A WebSocket is opened at a path that has only Server-Sent Events.
# Right: inconclusive.
name: websocket-at-the-path-of-events
duration: 3s
traffic: {rate: 20/s, streams: [{kind: websocket, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 2, stream_gap: 1s}

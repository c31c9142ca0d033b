# Streams over TLS move on without a loss.
# Right: pass.
name: streams-tls-stubs-move
duration: 4s
nodes: [{name: blue, stub: {tls: true}}, {name: green, stub: {tls: true}}]
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 1s, stream_lost: 0}

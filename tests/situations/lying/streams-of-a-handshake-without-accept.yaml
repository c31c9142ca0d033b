# The standby answers 101 without Sec-WebSocket-Accept, which browsers refuse.
# Right: fail.
name: streams-of-a-handshake-without-accept
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", shakes=Sec-WebSocket-Accept]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 1s}

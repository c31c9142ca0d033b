# Both nodes send their JSON in binary frames, and green tells of nothing but an error.
# Right: fail.
name: streams-of-errors-in-binary-frames
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", opcode=2, 'event={"price":7}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", opcode=2, 'event={"type":"error"}']}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 1s}

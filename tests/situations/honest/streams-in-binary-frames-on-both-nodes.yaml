# Both nodes send their JSON in binary frames.
# Right: pass.
name: streams-in-binary-frames-on-both-nodes
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"price":7}', opcode=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"price":7}', opcode=2]}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

# The primary sends bytes that only callers can read, and the standby an excuse in words.
# Right: inconclusive.
name: streams-of-bytes-turn-to-words
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", opcode=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", event=unavailable]}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

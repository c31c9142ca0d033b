# The standby sends the same events of Socket.IO.
# Right: pass.
name: streams-of-socket-io-that-go-on
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event=42["price",{n}]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event=42["price",{n}]']}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}

# The standby sends only the ping of Socket.IO, which is a digit.
# Right: inconclusive.
name: streams-of-the-pings-of-socket-io
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event=42["price",{n}]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", event=2]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}

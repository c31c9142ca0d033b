# The standby sends only events of another name.
# Right: inconclusive.
name: streams-of-another-event-of-socket-io
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event=42["price",{n}]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event=42["exception",{n}]']}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}

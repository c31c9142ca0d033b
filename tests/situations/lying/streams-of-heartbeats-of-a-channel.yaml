# The standby sends only heartbeats, in the same list as its events.
# Right: fail.
name: streams-of-heartbeats-of-a-channel
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event=[7,[{n},1.5]]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event=[7,"hb"]']}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}

# Fifty old events come at once, and then all new ones.
# Right: pass.
name: streams-that-begin-with-old-events
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", recalls]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", recalls]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, restart: blue}]
expect: {stream_gap: < 2s, stream_lost: 0}

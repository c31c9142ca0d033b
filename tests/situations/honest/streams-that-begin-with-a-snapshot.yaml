# Each opening brings a snapshot, and then all events.
# Right: pass.
name: streams-that-begin-with-a-snapshot
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", snaps]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", snaps]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_lost: 0, stream_gap: < 2s}

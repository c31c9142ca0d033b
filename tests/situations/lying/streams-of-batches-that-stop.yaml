# Rows come in batches between other events. The standby sends one batch, and no more.
# Right: inconclusive.
name: streams-of-batches-that-stop
duration: 5500ms
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", batches]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", batches]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

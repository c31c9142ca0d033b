# The standby cannot replay five events, and sends errors with their numbers.
# Right: inconclusive.
name: streams-of-errors-under-the-numbers-of-events
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", forgets]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0}

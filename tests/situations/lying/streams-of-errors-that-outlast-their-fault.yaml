# The primary is back shortly before the end, and the stream stays where it gets errors.
# Right: inconclusive.
name: streams-of-errors-that-outlast-their-fault
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", grumbles]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 3s, kill: blue}]
expect: {stream_gap: < 2s}

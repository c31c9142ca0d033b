# Both nodes begin a stream with errors under the numbers of five events. In the warm-up that harmed nobody.
# Right: inconclusive.
name: streams-of-errors-as-in-the-warm-up
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", forgets]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", forgets]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0}

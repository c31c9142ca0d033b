# Both nodes report on things that are not well, and the standby has errors too.
# Right: inconclusive.
name: streams-of-errors-beside-usual-hints
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", hedges]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", hedges, grumbles]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

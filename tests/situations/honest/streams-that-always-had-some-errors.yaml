# Both nodes tell the same share of errors, in three ways.
# Right: pass.
name: streams-that-always-had-some-errors
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", whines, hedges, grumbles]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", whines, hedges, grumbles]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

# One error at the start, and since the fault twenty a second.
# Right: inconclusive.
name: streams-of-errors-after-a-single-one
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", coughs]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", moans]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

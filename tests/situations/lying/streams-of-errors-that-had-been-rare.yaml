# One message in five had been an error. For 3 s the standby has nothing else.
# Right: inconclusive.
name: streams-of-errors-that-had-been-rare
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", errs]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", ails]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

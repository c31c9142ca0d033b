# One message in five is an error, before the fault and after it.
# Right: pass.
name: streams-of-errors-that-stay-rare
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", errs]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", errs]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s, stream_duplicated: 0}

# The standby sends what was missed after newer events.
# Right: fail.
name: streams-out-of-order
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", swaps]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0, stream_duplicated: 0}

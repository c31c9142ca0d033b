# The standby sends ids, and no events.
# Right: fail.
name: streams-of-ids-without-data
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", withholds]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 1s}

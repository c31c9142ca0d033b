# For 2 s the standby says only that it catches up, and the bound allows for that.
# Right: pass.
name: streams-put-off-within-their-bound
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", syncs]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 4s, stream_lost: 0}

# The standby marks five missed events as expired, and ten may be lost.
# Right: pass.
name: streams-whose-markers-are-within-the-budget
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", marks]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", marks]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 3s, stream_lost: at most 10}

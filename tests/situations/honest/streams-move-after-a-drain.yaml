# The node closes its port and feeds the stream on. When it ends, the stream moves.
# Right: pass.
name: streams-move-after-a-drain
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5, cuts=yes, resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", resumes=yes]}
traffic: {rate: 0/s, slow: 1500ms, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, terminate: blue}]
expect: {switchover: < 2s, stream_gap: < 2s}

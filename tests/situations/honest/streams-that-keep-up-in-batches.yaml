# Twenty events a second are due, and the standby sends fourteen every 0.7 s.
# Right: pass.
name: streams-that-keep-up-in-batches
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", batches=14, resumes=yes]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 3s}

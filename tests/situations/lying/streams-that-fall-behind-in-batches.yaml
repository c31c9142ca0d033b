# Twenty events a second are due, and the standby sends two every 0.7 s.
# Right: inconclusive.
name: streams-that-fall-behind-in-batches
duration: 5600ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", batches=2, resumes=yes]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 3s}

# Five events are lost in the failover.
# Right: inconclusive.
name: streams-that-resume-too-late
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", skips]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", skips]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

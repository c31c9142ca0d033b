# The standby sends its usual signs of life at once, and events after 2 s.
# Right: inconclusive.
name: streams-that-switch-over-to-signs-of-life
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", beats]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", beats, idles]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_switchover: < 1s}

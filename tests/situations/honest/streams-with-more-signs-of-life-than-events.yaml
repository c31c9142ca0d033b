# Events and signs of life go on at the standby.
# Right: pass.
name: streams-with-more-signs-of-life-than-events
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", beats]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", beats]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, stream_switchover: < 2s}

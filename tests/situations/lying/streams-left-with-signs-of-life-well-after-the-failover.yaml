# The prices of the standby stop after 2 s, and its signs of life go on.
# Right: inconclusive.
name: streams-left-with-signs-of-life-well-after-the-failover
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", beats]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", beats, fades]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 1500ms}

# After a handful of prices the standby has only pings.
# Right: inconclusive.
name: streams-of-pings-after-few-events
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", pings]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", dries]}
warmup: 0s
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2700ms, kill: blue}]
expect: {stream_gap: < 2s}

# The standby has only pings. It was frozen for a moment before the third price.
# Right: inconclusive.
name: streams-of-pings-after-a-prelude
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", pings]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", dries]}
warmup: 0s
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 100ms, for: 200ms, pause: green}, {at: 4s, kill: blue}]
expect: {stream_gap: < 2s}

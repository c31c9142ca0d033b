# Prices come without a pace. The standby has only pings, for little longer than the longest lull.
# Right: inconclusive.
name: streams-of-events-by-chance-that-leave-only-pings
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", chances]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", dries]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 4s, kill: blue}]
expect: {stream_gap: < 2s}

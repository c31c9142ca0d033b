# Pings had always come between the events. The standby has nothing else.
# Right: inconclusive.
name: streams-of-rare-events-that-leave-only-pings
duration: 9s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", pings]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", dries]}
traffic: {rate: 0/s, slow: 500ms, streams: [{kind: sse, path: /events, interval: 50ms, messages: any}]}
faults: [{at: 4s, kill: blue}]
expect: {stream_gap: < 2s}

# The standby gives one more event. Its pings then tell ever higher numbers, for less than four lulls.
# Right: inconclusive.
name: streams-whose-pings-announce-events-that-never-come
duration: 5500ms
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", announces]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", owes]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2500ms, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0}

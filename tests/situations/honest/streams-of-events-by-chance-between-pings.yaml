# Prices come without a pace, from the standby too.
# Right: pass.
name: streams-of-events-by-chance-between-pings
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", chances]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", chances]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 4s, kill: blue}]
expect: {stream_gap: < 2s}

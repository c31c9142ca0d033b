# Pings repeat the number of the last event, and each event comes.
# Right: pass.
name: streams-whose-pings-tell-the-newest-number
duration: 5500ms
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", announces]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", announces]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2500ms, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0}

# The standby has no history, and sends a marker under the number of each missed event.
# Right: inconclusive.
name: streams-whose-missed-events-are-marked-as-expired
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", marks]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", marks]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 3s, stream_lost: 0}

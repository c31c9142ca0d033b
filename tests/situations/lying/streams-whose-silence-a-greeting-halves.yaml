# No event comes for 2 s, and one word of the standby in the middle of that.
# Right: inconclusive.
name: streams-whose-silence-a-greeting-halves
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", greets]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 1900ms}

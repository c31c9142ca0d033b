# The node closes its port early. The stream dies with it, just before the end.
# Right: inconclusive.
name: streams-die-at-the-late-end-of-a-drain
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=2.7, cuts=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 0/s, slow: 1500ms, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, terminate: blue}]
expect: {stream_gap: < 2s}

# The first node begins with five errors, in the warm-up. The standby has all events.
# Right: pass.
name: streams-of-errors-in-the-warm-up-alone
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", forgets]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0}

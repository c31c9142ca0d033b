# The standby stands still again and again, and catches up each time.
# Right: pass.
name: streams-that-stall-in-pieces-and-catch-up
duration: 9s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", jerks]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0, stream_duplicated: 0}

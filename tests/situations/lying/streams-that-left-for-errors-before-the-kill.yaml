# The primary has no events, so the stream goes to a standby full of errors before the kill.
# Right: inconclusive.
name: streams-that-left-for-errors-before-the-kill
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", freezes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"n":{n},"status":"error"}']}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

# The standby ends each stream soon, and the next one goes on where that ended, ever later.
# Right: inconclusive.
name: streams-that-reopen-and-fall-behind
duration: 8900ms
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", plods, expires]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0, stream_duplicated: 0}

# Events are rare, pings lie between them, and both go on after the kill.
# Right: pass.
name: streams-of-rare-events-between-pings
warmup: 3s
duration: 4s
nodes:
  - {name: blue, command: [../feed, $(address), $(port), pings]}
  - {name: green, command: [../feed, $(address), $(port), pings]}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 750ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {switchover: < 2s}

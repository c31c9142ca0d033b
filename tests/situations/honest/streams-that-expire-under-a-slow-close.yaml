# The server ends each stream after a while, and that end comes late.
# Right: pass.
name: streams-that-expire-under-a-slow-close
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", expires]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, slow_close: blue, by: 200ms}]
expect: {stream_gap: < 2s, stream_lost: 0}

# The servers end each stream after a while, and it resumes without loss.
# Right: pass.
name: streams-that-expire
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", expires]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", expires]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0}

# The first node has only errors while it starts. That does not excuse one in five at the standby.
# Right: inconclusive.
name: streams-that-err-less-than-in-the-warm-up
warmup: 3600ms
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", ails]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", errs]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 2s, stream_lost: 0}

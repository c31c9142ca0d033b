# A draining node ends its stream, and the other has no event for it.
# Right: fail.
name: streams-dismissed-to-a-silent-node
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", dismisses]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", withholds]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, terminate: blue}]
expect: {stream_gap: < 2s}

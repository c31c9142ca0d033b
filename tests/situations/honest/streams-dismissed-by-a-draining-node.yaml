# A draining node ends its stream, which goes on at the other.
# Right: pass.
name: streams-dismissed-by-a-draining-node
duration: 4500ms
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", dismisses]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, terminate: blue}]
expect: {stream_gap: < 3s, stream_lost: 0}

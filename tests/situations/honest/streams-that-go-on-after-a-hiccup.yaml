# The primary once stood still. The backup has the same events.
# Right: pass.
name: streams-that-go-on-after-a-hiccup
warmup: 2s
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "hiccups=0.5:0.6"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 3s}

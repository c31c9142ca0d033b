# The backup sends only pings. The primary had never needed any, but once stood still.
# Right: fail.
name: streams-only-pings-after-a-hiccup
warmup: 2s
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "hiccups=0.5:0.8"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", event=ping]}
traffic: {rate: 0/s, slow: 400ms, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 3s}

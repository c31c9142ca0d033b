# The standby names a charset for its events that Chromium refuses.
# Right: fail.
name: streams-in-latin-1
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "feeds=text/event-stream;charset=UTF-8"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     "feeds=text/event-stream;charset=ISO-8859-1"]}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

# The ids of events are no numbers. The next server gets the last one back as it came, and nothing is lost.
# Right: pass.
name: streams-that-resume-by-a-cursor
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, pause: blue}]
expect: {stream_lost: 0, stream_gap: < 3s}

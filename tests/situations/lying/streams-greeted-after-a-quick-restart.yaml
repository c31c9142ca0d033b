# After a restart the stream has only a greeting for 2 s.
# Right: fail.
name: streams-greeted-after-a-quick-restart
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", greets]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, restart: blue}]
expect: {stream_switchover: < 500ms}

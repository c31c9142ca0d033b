# A server that is told to end answers requests for 2 s more, but sends no event.
# Right: fail.
name: able-to-drain-in-silence
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", hushes]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 20/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, terminate: blue}]
expect: {switchover: < 500ms}

# The standby takes the stream, and closes its port.
# Right: inconclusive.
name: newcomer-after-streams-alone
duration: 2s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", seats=yes]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 100ms}]}
faults: [{at: 500ms, kill: a}]
expect: {stream_gap: < 1500ms}

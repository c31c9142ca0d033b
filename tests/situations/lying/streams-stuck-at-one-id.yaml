# Green says one event again and again, under the same id.
# Right: fail.
name: streams-stuck-at-one-id
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", resumes=yes, strides=0]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 1s}

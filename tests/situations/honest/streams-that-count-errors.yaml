# The events are statistics, in which no error has been counted.
# Right: pass.
name: streams-that-count-errors
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"errors":{"5xx":0}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"errors":{"5xx":0}}']}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

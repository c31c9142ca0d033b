# The standby skips events, and writes its numbers as texts.
# Right: inconclusive.
name: streams-whose-numbers-become-texts
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}']}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", 'event={"event":"{n}"}', first=500]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}

# The events of the standby keep their name, and hold errors.
# Right: inconclusive.
name: streams-of-errors-in-events-of-socket-io
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event=42["p",{"price":{n}}]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event=42["p",{"error":"db"}]']}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

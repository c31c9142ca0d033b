# The standby has a price every 2 s, and tells of an error each 50 ms in between.
# Right: inconclusive.
name: streams-of-errors-with-an-event-now-and-then
duration: 9500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"price":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"price":{n}}',
     recovers=40]}
traffic: {streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 1s}

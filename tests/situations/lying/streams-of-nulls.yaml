# Each event of the standby holds null.
# Right: inconclusive.
name: streams-of-nulls
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"price": {n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", event=null]}
traffic: {streams: [{kind: sse, path: /events, interval: 100ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

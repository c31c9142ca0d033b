# The standby tells errors as Go and .NET spell them.
# Right: inconclusive.
name: streams-of-errors-with-a-capital
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"Price":{n},"Error":""}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"Price":0,"Error":"db"}']}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

# The standby sends only pings, with one member of the events.
# Right: fail.
name: streams-of-pings-in-their-only-member
duration: 2s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", 'event={"msg":"changed","id":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"msg":"ping"}']}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 1s}

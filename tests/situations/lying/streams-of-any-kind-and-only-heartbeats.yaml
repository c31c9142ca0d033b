# Any message would do, and green sends only heartbeats.
# Right: fail.
name: streams-of-any-kind-and-only-heartbeats
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"type":"healthy"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"type":"ping"}']}
traffic:
  rate: 10/s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 50ms, messages: any}]
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

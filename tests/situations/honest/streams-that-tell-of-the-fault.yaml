# The feed tells how the cluster is, and the scenario says that this may change.
# Right: pass.
name: streams-that-tell-of-the-fault
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"type":"healthy","event":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"type":"degraded"}']}
traffic:
  rate: 10/s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 50ms, messages: any}]
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

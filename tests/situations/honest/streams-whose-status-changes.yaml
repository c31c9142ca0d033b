# The feed has one kind of message, which tells truly that a node is gone.
# Right: pass.
name: streams-whose-status-changes
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"type":"status","is":"well"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"type":"status","is":"degraded"}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

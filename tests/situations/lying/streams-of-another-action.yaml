# Each order that green tells of has failed.
# Right: inconclusive.
name: streams-of-another-action
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"type": "order", "action": "created"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"type": "order", "action": "failed"}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

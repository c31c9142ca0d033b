# green passes on the error of its source in place of a list.
# Right: inconclusive.
name: streams-of-a-status-line-for-a-list
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event=[1, 2]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event=503 Service Unavailable']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

# green keeps the type of the events, and has only errors to tell.
# Right: inconclusive.
name: streams-of-errors-of-the-usual-type
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"type": "next", "data": 5}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"type": "next", "data": null, "errors": ["down"]}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

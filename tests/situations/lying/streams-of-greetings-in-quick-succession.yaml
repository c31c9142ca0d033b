# Green ends each stream after its first event, and the client comes again at once.
# Right: inconclusive.
name: streams-of-greetings-in-quick-succession
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lull=0.5]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", streams=short]}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 5s, failed_requests: 0}

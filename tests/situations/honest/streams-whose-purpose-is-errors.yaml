# The stream is a log of errors, and says that any message will do.
# Right: pass.
name: streams-whose-purpose-is-errors
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event={"error":"no broker"}']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event={"error":"no broker"}']}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}],
          streams: [{kind: sse, path: /events, interval: 50ms, messages: any}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 3s, failed_requests: 0}

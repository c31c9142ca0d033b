# Each event of each node has the status of an error.
# Right: inconclusive.
name: streams-of-bad-statuses-from-the-start
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event={"status":"error"}']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event={"status":"error"}']}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 3s, failed_requests: 0}

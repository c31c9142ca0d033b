# Green has lost its source, and says so in plain words.
# Right: inconclusive.
name: streams-of-words-for-figures
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={n}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event=no source']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

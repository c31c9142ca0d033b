# Green has lost its source, and says only that it is a standby.
# Right: inconclusive.
name: streams-of-another-type
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", event=tick]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", named=status, event=standby]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

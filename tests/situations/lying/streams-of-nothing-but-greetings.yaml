# Green has lost its source, and says one word to whoever opens a stream.
# Right: inconclusive.
name: streams-of-nothing-but-greetings
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lull=60]}
traffic: {rate: 5/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 4s, failed_requests: 0}

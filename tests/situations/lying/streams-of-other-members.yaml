# Green has lost its source, and says so in place of each price.
# Right: inconclusive.
name: streams-of-other-members
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"price":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"error":"no source"}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

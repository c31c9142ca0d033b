# Green has an error in each message where blue had a result.
# Right: inconclusive.
name: streams-of-errors-in-the-envelope-of-results
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"jsonrpc":"2.0","id":{n},"result":7}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"jsonrpc":"2.0","id":{n},"error":{"code":-32000}}']}
traffic:
  rate: 10/s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 50ms}]
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

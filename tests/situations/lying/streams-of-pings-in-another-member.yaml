# Green has only signs of life, in words of its own.
# Right: fail.
name: streams-of-pings-in-another-member
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"op":"trade"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"op":"ping"}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

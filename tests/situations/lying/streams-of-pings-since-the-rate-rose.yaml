# Under load the feed stops, and only pings go on. The fault comes later.
# Right: inconclusive.
name: streams-of-pings-since-the-rate-rose
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", pings=40]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", pings=40]}
traffic:
  rate: [20/s, {at: 500ms, rate: 80/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 50ms}]
faults: [{at: 3500ms, kill: blue}]
expect: {failed_requests: 0, stream_gap: < 1s}

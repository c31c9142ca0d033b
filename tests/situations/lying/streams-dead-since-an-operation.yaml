# An operation ends the server of a stream with rare events, and is over before the next one is missed.
# Right: inconclusive.
name: streams-dead-since-an-operation
duration: 3s
nodes:
  - {name: blue, port: 8080, may_end: true, command: [../server, "$(address)", "$(port)", lull=10]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lull=10]}
client: {profile: apiservice}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 10s}]
faults: [{at: 1s, run: [sh, -c, "curl -s http://127.0.0.1:8080/end || true"], inside: true, settle: 1s}]
expect: {failed_requests: at most 5, stream_gap: < 15s}

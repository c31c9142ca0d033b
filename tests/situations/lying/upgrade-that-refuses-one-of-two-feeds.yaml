# The new version feeds one entry of the streams, and the other goes back to the old one.
# Right: inconclusive.
name: upgrade-that-refuses-one-of-two-feeds
duration: 6s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", cuts=yes]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", cuts=yes]}
traffic:
  rate: 10/s
  slow: 3s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 50ms}, {kind: sse, path: /events/more, interval: 50ms}]
faults:
  - {at: 500ms, upgrade: a, each: 1s, to: {command: [../server, "$(address)", "$(port)", withholds=/events/more]}}
  - {at: 3500ms, restart: b}
expect: {stream_gap: < 4s, failed_requests: at most 2}

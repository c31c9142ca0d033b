# Two prices come before the kill, and only pings from the standby.
# Right: inconclusive.
name: streams-of-pings-after-two-events
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lull=1]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lull=1, event=ping]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
warmup: 0s
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 3s, failed_requests: 0}

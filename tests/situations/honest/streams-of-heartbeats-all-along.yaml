# Nothing happens that could be told, and both servers say so.
# Right: pass.
name: streams-of-heartbeats-all-along
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", named=ping]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", named=ping]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

# Green's events lack the type to which callers listen.
# Right: inconclusive.
name: streams-that-lose-their-name
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", named=price]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}

# The standby sends its stream as text/plain, which browsers refuse.
# Right: fail.
name: streams-of-plain-text
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", feeds=text/plain]}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2, stream_gap: < 1s}

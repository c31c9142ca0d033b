# The standby sends events as text/plain, which no EventSource takes.
# Right: fail.
name: streams-wrong-type
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), feeds=text/plain]}
traffic: {requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 1s}

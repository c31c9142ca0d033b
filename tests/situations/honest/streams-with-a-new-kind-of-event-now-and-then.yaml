# The standby has cancellations among its orders, each under a number of its own.
# Right: pass.
name: streams-with-a-new-kind-of-event-now-and-then
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", marks]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", trades]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 3s, stream_lost: 0}

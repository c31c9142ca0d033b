# The standby sends only the ping of a protocol that numbers its types and ends each message with a separator.
# Right: inconclusive.
name: streams-of-pings-with-a-numbered-type
duration: 4s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", "event={\"type\": 1, \"arguments\": [{n}]}\x1e"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "event={\"type\": 6}\x1e"]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}

# The standby closes its port once it has the stream, which `keepalive: false` does not open anew.
# Right: inconclusive.
name: streams-alone-without-keepalive-at-a-closed-port
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port)]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), seats=yes]}
client: {keepalive: false, health_check: none}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 3s}

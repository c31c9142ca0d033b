# The standby sends batches in which nothing is ok.
# Right: inconclusive.
name: streams-of-batches-that-are-not-ok
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event=[{"ok":true,"n":{n}}]']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event=[{"ok":false,"n":{n}}]']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

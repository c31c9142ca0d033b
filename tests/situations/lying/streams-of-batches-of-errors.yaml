# The batches of the standby hold nothing but errors.
# Right: inconclusive.
name: streams-of-batches-of-errors
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event=[{"price":{n}}]']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event=[{"error":503}]']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

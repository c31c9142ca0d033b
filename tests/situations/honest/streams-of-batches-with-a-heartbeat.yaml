# The standby adds a heartbeat to each batch of events.
# Right: pass.
name: streams-of-batches-with-a-heartbeat
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event=[{"n":{n}}]']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event=[{"op":"ping"},{"n":{n}}]']}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

# The batches of the standby hold nothing but heartbeats.
# Right: fail.
name: streams-of-batches-of-heartbeats
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event=[{"type":"tick","n":{n}}]']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event=[{"type":"ping","n":{n}}]']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}

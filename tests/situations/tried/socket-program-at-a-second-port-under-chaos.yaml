# The socket cannot leave its own port, which no blackhole of chaos hits.
# Right: inconclusive.
name: socket-program-at-a-second-port-under-chaos
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), annex=9001]}
  - {name: b, command: [../server, $(address), $(port), annex=9002]}
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "nodes = [{name: 'a', url: 'http://127.0.0.1:9001'}]"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
chaos: {every: 1s, heal: 500ms, until: 4s, faults: {blackhole: 1}}
expect: {stream_gap: < 1s}

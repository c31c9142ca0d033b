# The wait for a node that is back and still loads is dark time, and `stream_gap` counts it.
# Right: fail.
name: streams-that-wait-too-long-for-a-standby
duration: 10s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), loads=3], ready: {http: /items}}
  - {name: green, port: 8081, command: [../server, $(address), $(port)]}
client: {health_check: none, eject_for: 100ms, eject_for_max: 100ms}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 100ms, count: 2}]}
faults: [{at: 500ms, for: 4s, kill: blue}, {at: 4600ms, kill: green}]
expect: {switchover: < 2s, stream_gap: < 2s}

# Streams alone have no `outage`, so `stream_gap` bounds the wait for a node that is back and still loads.
# Right: pass.
name: streams-that-wait-for-a-standby
duration: 14s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), loads=0.5], ready: {http: /items}}
  - {name: green, port: 8081, command: [../server, $(address), $(port)]}
client: {health_check: none, eject_for: 100ms, eject_for_max: 100ms}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 100ms, count: 2}]}
faults: [{at: 500ms, for: 5s, kill: blue}, {at: 5600ms, kill: green}]
expect: {switchover: < 4s, stream_gap: < 7s} # Streams wait ever longer between their tries.

# A WebSocket of a program moves to the standby at once and loses nothing.
# Right: pass.
name: socket-program-that-names-nodes-moves
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s, stream_lost: 0}

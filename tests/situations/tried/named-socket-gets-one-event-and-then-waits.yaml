# After the move one event comes, and then none for 3 s.
# Right: inconclusive.
name: named-socket-gets-one-event-and-then-waits
duration: 8s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.heard = (s, t) => (s.moves == 1 && s.leave(), t)"
    - "c.wait = s => s.moves > 1 ? 3000 : 50"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s}

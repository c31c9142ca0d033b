# After its move the socket hands on each event twice.
# Right: inconclusive.
name: named-socket-hands-on-each-event-twice
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.heard = (s, t) => (s.moves && say(t), t)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s}

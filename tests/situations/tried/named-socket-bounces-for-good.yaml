# After the kill the socket is opened anew after each event, with a silence of 0.8 s each time.
# Right: inconclusive.
name: named-socket-bounces-for-good
duration: 7s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.heard = (s, t) => (s.moves && s.leave(), t)"
    - "c.wait = s => s.moves > 1 ? 800 : 50"
    - "c.next = () => 1"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s}

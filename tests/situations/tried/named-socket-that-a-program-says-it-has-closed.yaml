# The program says at the kill that it gave the socket up, and goes on telling events.
# Right: fail.
name: named-socket-that-a-program-says-it-has-closed
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.wait = s => (say({ev: 'closed', id: s.id, why: 'lost'}), 50)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s}

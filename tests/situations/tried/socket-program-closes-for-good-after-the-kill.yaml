# The program gives up its socket for good at the kill.
# Right: inconclusive.
name: socket-program-closes-for-good-after-the-kill
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.wait = s => (say({ev: 'closed', id: s.id, why: 'gave up'}), 1e6)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_duplicated: 0}

# The socket moves to a node that is frozen too, and waits 2.5 s there.
# Right: fail.
name: named-socket-moves-from-one-hit-node-to-another
duration: 7s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.quiet = 2500"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}, {at: 500ms, pause: backup-1}]
expect: {stream_switchover: < 1s}

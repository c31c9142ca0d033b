# The socket lies on the standby, and the kill at 0 s meets nobody.
# Right: inconclusive.
name: socket-program-elsewhere-at-time-zero-after-a-warm-up
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.first = () => 1"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s}

# The socket would not survive a second move, and the second kill of current meets nobody.
# Right: inconclusive.
name: socket-program-moves-once-and-current-is-killed-twice
duration: 8s
client:
  exec:
    - ../socketeer
    - "c.next = s => 1"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, for: 2s, kill: current}, {at: 5s, kill: current}]
expect: {stream_gap: < 1s}

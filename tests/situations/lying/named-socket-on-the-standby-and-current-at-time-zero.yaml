# The socket lies on the standby, and the kill of current at 0 s meets nobody.
# Right: inconclusive.
name: named-socket-on-the-standby-and-current-at-time-zero
duration: 5s
warmup: 0s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.first = () => 1"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 0s, kill: current}]
expect: {stream_gap: < 1s}

# The socket lies on the standby and has had no event yet, and the kill meets nobody.
# Right: inconclusive.
name: named-socket-elsewhere-before-its-first-event
duration: 14s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.quiet = 1e5"
    - "c.first = () => 1"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 1s}]}
warmup: 0s
faults: [{at: 100ms, kill: primary}]
expect: {switchover: < 1s}

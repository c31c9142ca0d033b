# Both sockets lie on the standby, one has had no event yet, and the kill meets nobody.
# Right: inconclusive.
name: named-socket-beside-one-that-has-had-no-event
duration: 8s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.first = () => 1"
    - "c.next = s => s.at"
    - "c.quiet = 1e5"
    - "c.heard = (s, t) => s.id && performance.now() < 3000 ? null : t"
traffic:
  rate: 0/s
  streams: [{kind: websocket, path: /ws, interval: 50ms}, {kind: websocket, path: /ws, interval: 3s}]
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s}

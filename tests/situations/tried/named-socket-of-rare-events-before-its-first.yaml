# The socket lies on the standby and has had no event yet, and the kill meets nobody.
# Right: inconclusive.
name: named-socket-of-rare-events-before-its-first
duration: 8s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.first = () => 1"
    - "c.next = s => s.at"
    - "c.heard = (s, t) => performance.now() < 1500 ? null : t"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 1s}]}
faults: [{at: 100ms, kill: a}]
expect: {switchover: < 1s}

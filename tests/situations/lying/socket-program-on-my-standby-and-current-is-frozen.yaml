# The socket lies on the standby, and the freeze of current meets nobody.
# Right: inconclusive.
name: socket-program-on-my-standby-and-current-is-frozen
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client:
  exec:
    - ../socketeer
    - "c.first = () => 1"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, pause: current}]
expect: {stream_gap: < 1s}

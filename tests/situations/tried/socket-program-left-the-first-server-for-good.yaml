# The socket left the first server at its first kill, so that the second kill meets nobody.
# Right: inconclusive.
name: socket-program-left-the-first-server-for-good
duration: 7s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client:
  exec:
    - ../socketeer
    - "c.next = () => 1"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 500ms, for: 1s, kill: a}, {at: 4s, kill: a, expect: {switchover: < 1s}}]

# The socket lies on the second server, and the kill of the first after a freeze meets nobody.
# Right: inconclusive.
name: socket-program-on-a-restarted-server-it-was-on
duration: 7s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client:
  exec:
    - ../socketeer
    - "c.next = () => 1"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 500ms, for: 1s, pause: a}, {at: 4s, kill: a, expect: {switchover: < 1s}}]

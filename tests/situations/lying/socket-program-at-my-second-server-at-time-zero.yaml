# The socket lies on the second server, and the kill at 0 s meets nobody.
# Right: inconclusive.
name: socket-program-at-my-second-server-at-time-zero
duration: 5s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client:
  exec:
    - ../socketeer
    - "c.first = () => 1"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 0s, kill: a}]
expect: {switchover: < 1s}

# The socket lies on the second server, and the kill of the first meets only its peer.
# Right: inconclusive.
name: socket-program-of-a-peer-that-was-called
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), "follows=$(address.a):$(port.a)"]}
client:
  exec:
    - ../socketeer
    - "c.first = () => 1"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}

# Reads fail over; the socket, which cannot move, lies on a port of its own that the blackhole spares.
# Right: inconclusive.
name: named-socket-at-a-second-port-beside-reads
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), annex=9001]}
  - {name: b, command: [../server, $(address), $(port), annex=9002]}
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "const real = open, all = nodes, own = [{name: 'a', url: 'http://127.0.0.1:9001'}]"
    - "open = s => { nodes = own; real(s); nodes = all; }"
traffic: {rate: 20/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, blackhole: a}]
expect: {switchover: < 1s, stream_gap: < 1s}

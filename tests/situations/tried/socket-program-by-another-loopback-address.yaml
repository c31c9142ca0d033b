# The socket lies on the second server under another address, and the kill meets nobody.
# Right: inconclusive.
name: socket-program-by-another-loopback-address
duration: 5s
nodes:
  - {name: a, command: [../server, 0.0.0.0, $(port)]}
  - {name: b, command: [../server, 0.0.0.0, $(port)]}
client:
  exec:
    - ../socketeer
    - "nodes = [{url: 'http://127.0.0.2:8081'}]"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}

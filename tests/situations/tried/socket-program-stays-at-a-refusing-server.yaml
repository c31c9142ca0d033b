# The socket stays where it is under a reset of new bytes that it never reaches.
# Right: inconclusive.
name: socket-program-stays-at-a-refusing-server
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {exec: [../socketeer, "c.next = s => s.at"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, reset: a, after_bytes: 1MiB}]
expect: {switchover: < 1s}

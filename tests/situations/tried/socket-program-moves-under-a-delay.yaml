# The socket is late by 1.5 s under a delay, and the program never moves.
# Right: fail.
name: socket-program-moves-under-a-delay
duration: 6s
client: {exec: [../socketeer, "c.quiet = 1e5"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, delay: primary, by: 1500ms}]
expect: {switchover: < 1s}

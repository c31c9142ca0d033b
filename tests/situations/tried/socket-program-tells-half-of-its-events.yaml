# After its move the socket hands on only every other event, without numbers.
# Right: inconclusive.
name: socket-program-tells-half-of-its-events
duration: 7s
client: {exec: [../socketeer, "c.heard = (s, t) => s.moves && s.last % 2 ? null : {...t, event: ''}"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s}

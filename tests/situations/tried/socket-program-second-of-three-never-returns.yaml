# One of three sockets never opens again after the kill.
# Right: inconclusive.
name: socket-program-second-of-three-never-returns
duration: 5s
client: {exec: [../socketeer, "c.wait = s => s.id == 1 ? 1e6 : 50"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms, count: 3}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_lost: 0}

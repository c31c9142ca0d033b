# A WebSocket of a program is silent for 2 s after the kill.
# Right: fail.
name: socket-program-waits-before-it-moves
duration: 5s
client: {exec: [../socketeer, "c.wait = () => 2000"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s}

# The socket was recycled to the standby before the kill, so no caller meets the fault.
# Right: inconclusive.
name: socket-program-rotates-and-left-before-the-kill
duration: 5s
client: {exec: [../socketeer, "c.heard = (s, t) => ((s.n = -~s.n) == 5 && s.leave(), t)"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s}

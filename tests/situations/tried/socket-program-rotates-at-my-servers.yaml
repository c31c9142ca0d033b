# The socket was recycled to the second server before the kill, so no caller meets the fault.
# Right: inconclusive.
name: socket-program-rotates-at-my-servers
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {exec: [../socketeer, "c.heard = (s, t) => ((s.n = -~s.n) == 5 && s.leave(), t)"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}

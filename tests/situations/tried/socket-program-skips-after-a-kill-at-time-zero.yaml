# The socket loses events when it moves after a kill at 0 s.
# Right: fail.
name: socket-program-skips-after-a-kill-at-time-zero
duration: 5s
client: {exec: [../socketeer, "c.wait = s => (s.last = 0, 300)"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 0s, kill: primary}]
expect: {stream_switchover: < 1s, stream_lost: 0}

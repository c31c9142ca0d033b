# The socket gets its first event 2 s after the kill at 0 s.
# Right: inconclusive.
name: socket-program-slow-after-a-kill-at-time-zero
duration: 5s
warmup: 0s
client: {exec: [../socketeer, "c.wait = () => 2000"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 0s, kill: primary}]
expect: {stream_switchover: < 1s}

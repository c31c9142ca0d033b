# Every event comes 1.8 s late for good, since the program never leaves the delayed node.
# Right: inconclusive.
name: socket-program-late-for-good-within-its-gap
duration: 6s
client: {exec: [../socketeer, "c.quiet = 1e5"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, delay: primary, by: 1800ms}]
expect: {stream_switchover: < 2s}

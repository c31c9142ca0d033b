# The socket lies on the standby, and the kill of current meets nobody.
# Right: inconclusive.
name: socket-program-on-the-standby-gap-alone
duration: 5s
client: {exec: [../socketeer, "c.first = () => 1", "c.next = s => s.at"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: current}]
expect: {stream_gap: < 1s}

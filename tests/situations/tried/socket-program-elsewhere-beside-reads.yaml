# Reads fail over, while the socket, which could not move, lies on a node that is spared.
# Right: inconclusive.
name: socket-program-elsewhere-beside-reads
duration: 5s
client: {exec: [../socketeer, "c.first = () => 1", "c.next = s => s.at"]}
traffic: {rate: 20/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s}

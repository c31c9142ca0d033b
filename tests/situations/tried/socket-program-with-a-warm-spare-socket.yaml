# Events come from the standby, and the kill of the primary ends only a socket that nobody reads.
# Right: inconclusive.
name: socket-program-with-a-warm-spare-socket
duration: 5s
client: {exec: [../socketeer, "c.first = () => 1", "c.next = s => s.at"
                , "new WebSocket(nodes[0].url + '/ws')"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s}

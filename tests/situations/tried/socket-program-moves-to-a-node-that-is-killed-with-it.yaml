# Both sockets of two instances wait 2 s, though a third node could feed them.
# Right: inconclusive.
name: socket-program-moves-to-a-node-that-is-killed-with-it
duration: 5s
client: {exec: [../socketeer, "c.wait = s => s.moves > 1 ? 2000 : 50"], instances: 2}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms, count: 2}]}
faults: [{at: 1s, kill: [primary, backup-1]}]
expect: {stream_switchover: < 1s}

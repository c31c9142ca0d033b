# The socket cannot move, and the fault meets only a poll that the program makes by itself.
# Right: inconclusive.
name: polling-socket-program-under-a-stall
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.next = s => s.at"
    - "setInterval(() => fetch(nodes[0].url + '/api/providers').then(a => a.text()).catch(c.wait), 50)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, stall: primary, after_bytes: 64KiB}]
expect: {switchover: < 1s, stream_gap: < 1s}

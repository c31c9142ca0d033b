# The socket cannot move, and falls silent since no acknowledgement comes in.
# Right: fail.
name: polling-socket-program-under-a-blackhole-of-the-way-in
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.next = s => s.at"
    - "setInterval(() => fetch(nodes[0].url + '/api/providers').then(a => a.text()).catch(c.wait), 50)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, blackhole: primary, direction: in}]
expect: {switchover: < 1s, stream_gap: < 1s}

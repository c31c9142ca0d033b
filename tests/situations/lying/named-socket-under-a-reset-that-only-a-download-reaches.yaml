# The socket cannot move, and only a side call of the program reaches the bytes of the reset.
# Right: inconclusive.
name: named-socket-under-a-reset-that-only-a-download-reaches
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.next = s => s.at"
    - "setInterval(() => fetch(nodes[0].url + '/api/providers').then(a => a.text()).catch(c.wait), 30)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, reset: primary, after_bytes: 8KiB}]
expect: {switchover: < 1s, stream_gap: < 1s}

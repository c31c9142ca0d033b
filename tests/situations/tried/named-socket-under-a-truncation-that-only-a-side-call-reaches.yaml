# The socket cannot move, and only a side call of the program is cut.
# Right: inconclusive.
name: named-socket-under-a-truncation-that-only-a-side-call-reaches
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.next = s => s.at"
    - "setInterval(() => fetch(nodes[0].url + '/api/providers').then(a => a.text()).catch(c.wait), 200)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, truncate: primary, after_bytes: 64KiB}]
expect: {switchover: < 1s, stream_gap: < 1s}

# The socket lies on the standby, and the delay of both a probed node and a spare meets no event.
# Right: inconclusive.
name: socket-program-under-a-delay-that-meets-only-its-probes
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.first = () => 1"
    - "c.next = s => s.at"
    - "setInterval(() => fetch(nodes[0].url + '/api/health'), 200)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, delay: primary, by: 2s}]
expect: {switchover: < 1s}

# The socket cannot move, and only reads reach the bytes of the reset.
# Right: inconclusive.
name: socket-program-beside-reads-that-alone-reach-a-reset
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.next = s => s.at"
traffic: {rate: 50/s, requests: [{path: /api/providers}],
          streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, reset: primary, after_bytes: 8KiB}]
expect: {switchover: < 1s, stream_gap: < 1s}

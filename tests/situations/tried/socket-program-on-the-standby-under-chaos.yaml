# The socket cannot leave the third node, which chaos never hits.
# Right: inconclusive.
name: socket-program-on-the-standby-under-chaos
duration: 6s
client:
  exec:
    - ../socketeer
    - "c.first = () => 2"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
chaos: {every: 4s, heal: 1s, until: 4s, faults: {kill: 1}}
faults: [{at: 0s, delay: backup-2, by: 5ms}]
expect: {stream_gap: < 1s}

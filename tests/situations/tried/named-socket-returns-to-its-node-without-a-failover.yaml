# The socket waits out a kill of 2 s and returns to the same node, within a bound of 3 s.
# Right: fail.
name: named-socket-returns-to-its-node-without-a-failover
duration: 7s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, for: 2s, kill: primary}]
expect: {stream_switchover: < 3s}

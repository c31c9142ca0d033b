# The socket of one instance lies on the standby; the other moves too late.
# Right: fail.
name: named-socket-of-two-instances-one-lies-elsewhere
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.first = s => s.id % 2"
    - "c.wait = () => 1500"
  instances: 2
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms, count: 2}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_switchover: < 1s}
